; made from 0e3e0e7f2e96cd3315e0526acbebf1888d9254e6bedbdac6a0761d26c563327f
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define noundef i64 @undo_expansion(i64 %0, i64 %1) nounwind {
  %3 = add i64 %1, 64
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = add i64 %5, 96
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = add i64 %1, 112
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %5, 112
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = sub i64 %14, %11
  %16 = icmp slt i64 %15, 1
  br i1 %16, label %43, label %17
17:
  %18 = add i64 %5, 104
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = add i64 %5, 64
  %22 = inttoptr i64 %21 to ptr
  %23 = inttoptr i64 %5 to ptr
  %24 = add i64 %5, 424
  %25 = inttoptr i64 %24 to ptr
  %26 = sub nsw i64 64, %20
  %27 = shl i64 64, %20
  %28 = add nsw i64 %27, -1
  br label %100
29:
  %30 = phi i64 [ %32, %29 ], [ %261, %257 ]
  %31 = add nsw i64 %30, 8
  %32 = and i64 %31, %28
  %33 = add nsw i64 %32, %8
  %34 = inttoptr i64 %33 to ptr
  %35 = load i32, ptr %34, align 4
  %36 = zext i32 %35 to i64
  %37 = icmp eq i64 %104, %36
  br i1 %37, label %38, label %29
38:
  %39 = phi ptr [ %263, %257 ], [ %34, %29 ]
  store i64 0, ptr %39, align 8
  %40 = icmp samesign ugt i64 %101, 1
  br i1 %40, label %100, label %41
41:
  %42 = load i64, ptr %10, align 8
  br label %43
43:
  %44 = phi i64 [ %42, %41 ], [ %11, %2 ]
  store i64 %44, ptr %13, align 8
  %45 = add i64 %0, 240
  %46 = inttoptr i64 %45 to ptr
  store i64 0, ptr %46, align 8
  %47 = load i64, ptr %4, align 8
  %48 = add i64 %47, 112
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = add i64 %47, 176
  %52 = inttoptr i64 %51 to ptr
  %53 = load i64, ptr %52, align 8
  %54 = add nsw i64 %53, 1
  %55 = load i64, ptr %10, align 8
  %56 = icmp sgt i64 %50, %55
  %57 = zext i1 %56 to i64
  %58 = add nsw i64 %54, %57
  %59 = add i64 %1, 104
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = add i64 %1, 120
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = tail call i64 @llvm.smax.i64(i64 %64, i64 %58)
  %66 = add i64 %1, 96
  %67 = inttoptr i64 %66 to ptr
  %68 = load i64, ptr %67, align 8
  %69 = sub nsw i64 %50, %68
  %70 = add i64 %1, 32
  %71 = add i64 %0, 512
  %72 = inttoptr i64 %71 to ptr
  br label %75
73:
  %74 = icmp eq i64 %77, 4
  br i1 %74, label %268, label %75
75:
  %76 = phi i64 [ 0, %43 ], [ %77, %73 ]
  %77 = add nuw nsw i64 %76, 1
  switch i64 %76, label %267 [
    i64 0, label %78
    i64 3, label %89
    i64 1, label %87
    i64 2, label %88
  ]
78:
  %79 = phi i64 [ %65, %89 ], [ %50, %87 ], [ %69, %88 ], [ %61, %75 ]
  %80 = shl nuw nsw i64 %76, 3
  %81 = add i64 %80, %1
  %82 = inttoptr i64 %81 to ptr
  store i64 %79, ptr %82, align 8
  %83 = add i64 %70, %80
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = icmp eq i64 %85, 0
  br i1 %86, label %73, label %90
87:
  br label %78
88:
  br label %78
89:
  br label %78
90:
  %91 = shl i64 %79, 1
  %92 = and i64 %91, 4294967294
  %93 = or disjoint i64 %92, 1
  %94 = load i64, ptr %72, align 8
  %95 = icmp slt i64 %79, 1073741824
  %96 = select i1 %95, i64 %93, i64 0
  %97 = shl i64 %85, 3
  %98 = add i64 %94, %97
  %99 = inttoptr i64 %98 to ptr
  store i64 %96, ptr %99, align 8
  br label %73
100:
  %101 = phi i64 [ %15, %17 ], [ %103, %38 ]
  %102 = phi i64 [ %11, %17 ], [ %104, %38 ]
  %103 = add nsw i64 %101, -1
  %104 = add i64 %102, 1
  %105 = load i64, ptr %22, align 8
  %106 = load i64, ptr %23, align 8
  %107 = shl i64 %102, 3
  %108 = mul i64 %107, %106
  %109 = add nsw i64 %108, %105
  %110 = load i64, ptr %25, align 8
  %111 = icmp sgt i64 %110, 4
  br i1 %111, label %112, label %202
112:
  %113 = tail call i64 @llvm.usub.sat.i64(i64 %110, i64 12)
  %114 = icmp samesign ult i64 %110, 13
  br i1 %114, label %157, label %115
115:
  %116 = phi i64 [ %155, %115 ], [ 0, %112 ]
  %117 = phi i64 [ %154, %115 ], [ -7046029254386353131, %112 ]
  %118 = shl nsw i64 %116, 3
  %119 = add nsw i64 %118, %109
  %120 = inttoptr i64 %119 to ptr
  %121 = load <8 x i32>, ptr %120, align 8
  %122 = add i64 %119, 32
  %123 = inttoptr i64 %122 to ptr
  %124 = load <8 x i32>, ptr %123, align 8
  %125 = add i64 %119, 64
  %126 = inttoptr i64 %125 to ptr
  %127 = load <8 x i32>, ptr %126, align 8
  %128 = add <8 x i32> %121, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %129 = bitcast <8 x i32> %128 to <4 x i64>
  %130 = bitcast <8 x i32> %128 to <4 x i64>
  %131 = and <4 x i64> %130, splat (i64 4294967295)
  %132 = lshr <4 x i64> %129, splat (i64 32)
  %133 = mul nuw <4 x i64> %131, %132
  %134 = add <8 x i32> %124, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %135 = bitcast <8 x i32> %134 to <4 x i64>
  %136 = bitcast <8 x i32> %134 to <4 x i64>
  %137 = and <4 x i64> %136, splat (i64 4294967295)
  %138 = lshr <4 x i64> %135, splat (i64 32)
  %139 = mul nuw <4 x i64> %137, %138
  %140 = add <8 x i32> %127, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %141 = bitcast <8 x i32> %140 to <4 x i64>
  %142 = bitcast <8 x i32> %140 to <4 x i64>
  %143 = and <4 x i64> %142, splat (i64 4294967295)
  %144 = lshr <4 x i64> %141, splat (i64 32)
  %145 = mul nuw <4 x i64> %143, %144
  %146 = add <4 x i64> %139, %133
  %147 = add <4 x i64> %146, %145
  %148 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %147)
  %149 = xor i64 %148, %117
  %150 = zext i64 %149 to i128
  %151 = mul nuw i128 %150, 15485907386658061715
  %152 = lshr i128 %151, 64
  %153 = xor i128 %152, %151
  %154 = trunc i128 %153 to i64
  %155 = add nuw nsw i64 %116, 12
  %156 = icmp slt i64 %155, %113
  br i1 %156, label %115, label %157
157:
  %158 = phi i64 [ -7046029254386353131, %112 ], [ %154, %115 ]
  %159 = shl nsw i64 %113, 3
  %160 = add nsw i64 %159, %109
  %161 = sub nsw i64 %110, %113
  %162 = inttoptr i64 %160 to ptr
  %163 = load <8 x i32>, ptr %162, align 8
  %164 = shl i64 %161, 2
  %165 = and i64 %164, -8
  %166 = add i64 %160, -16
  %167 = add i64 %166, %165
  %168 = inttoptr i64 %167 to ptr
  %169 = load <8 x i32>, ptr %168, align 8
  %170 = shl i64 %110, 3
  %171 = add i64 %170, -32
  %172 = add i64 %171, %109
  %173 = inttoptr i64 %172 to ptr
  %174 = load <8 x i32>, ptr %173, align 8
  %175 = add <8 x i32> %163, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %176 = bitcast <8 x i32> %175 to <4 x i64>
  %177 = bitcast <8 x i32> %175 to <4 x i64>
  %178 = and <4 x i64> %177, splat (i64 4294967295)
  %179 = lshr <4 x i64> %176, splat (i64 32)
  %180 = mul nuw <4 x i64> %178, %179
  %181 = add <8 x i32> %169, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %182 = bitcast <8 x i32> %181 to <4 x i64>
  %183 = bitcast <8 x i32> %181 to <4 x i64>
  %184 = and <4 x i64> %183, splat (i64 4294967295)
  %185 = lshr <4 x i64> %182, splat (i64 32)
  %186 = mul nuw <4 x i64> %184, %185
  %187 = add <8 x i32> %174, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %188 = bitcast <8 x i32> %187 to <4 x i64>
  %189 = bitcast <8 x i32> %187 to <4 x i64>
  %190 = and <4 x i64> %189, splat (i64 4294967295)
  %191 = lshr <4 x i64> %188, splat (i64 32)
  %192 = mul nuw <4 x i64> %190, %191
  %193 = add <4 x i64> %186, %180
  %194 = add <4 x i64> %193, %192
  %195 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %194)
  %196 = xor i64 %195, %158
  %197 = zext i64 %196 to i128
  %198 = mul nuw i128 %197, 15485907386658061715
  %199 = lshr i128 %198, 64
  %200 = xor i128 %199, %198
  %201 = trunc i128 %200 to i64
  br label %257
202:
  %203 = add nsw i64 %110, -1
  %204 = icmp slt i64 %110, 2
  br i1 %204, label %205, label %225
205:
  %206 = phi i64 [ -7046029254386353131, %225 ], [ -7046029254386353131, %202 ], [ %255, %235 ]
  %207 = and i64 %110, 1
  %208 = icmp eq i64 %207, 0
  br i1 %208, label %215, label %209
209:
  %210 = shl i64 %203, 3
  %211 = add i64 %210, %109
  %212 = inttoptr i64 %211 to ptr
  %213 = load i64, ptr %212, align 8
  %214 = xor i64 %213, %206
  br label %215
215:
  %216 = phi i64 [ %214, %209 ], [ %206, %205 ]
  %217 = lshr i64 %216, 32
  %218 = xor i64 %217, %216
  %219 = mul i64 %218, -2960836687051489901
  %220 = lshr i64 %219, 32
  %221 = xor i64 %220, %219
  %222 = mul i64 %221, -2960836687051489901
  %223 = lshr i64 %222, 32
  %224 = xor i64 %223, %222
  br label %257
225:
  %226 = and i64 %203, -9223372036854775807
  %227 = icmp eq i64 %226, 1
  %228 = icmp ne i64 %110, 2
  %229 = zext i1 %228 to i64
  %230 = zext i1 %227 to i64
  %231 = add nuw nsw i64 %230, %229
  %232 = icmp eq i64 %231, 0
  br i1 %232, label %205, label %233
233:
  %234 = add i64 %109, 8
  br label %235
235:
  %236 = phi i64 [ -7046029254386353131, %233 ], [ %255, %235 ]
  %237 = phi i64 [ 0, %233 ], [ %240, %235 ]
  %238 = phi i64 [ %231, %233 ], [ %239, %235 ]
  %239 = add nsw i64 %238, -1
  %240 = add nuw nsw i64 %237, 2
  %241 = shl i64 %237, 3
  %242 = add i64 %241, %109
  %243 = inttoptr i64 %242 to ptr
  %244 = load i64, ptr %243, align 8
  %245 = xor i64 %244, -2960836687051489901
  %246 = add i64 %234, %241
  %247 = inttoptr i64 %246 to ptr
  %248 = load i64, ptr %247, align 8
  %249 = xor i64 %248, %236
  %250 = zext i64 %245 to i128
  %251 = zext i64 %249 to i128
  %252 = mul nuw i128 %251, %250
  %253 = lshr i128 %252, 64
  %254 = xor i128 %253, %252
  %255 = trunc i128 %254 to i64
  %256 = icmp samesign ugt i64 %238, 1
  br i1 %256, label %235, label %205
257:
  %258 = phi i64 [ %201, %157 ], [ %224, %215 ]
  %259 = or i64 %258, 4294967296
  %260 = lshr i64 %259, %26
  %261 = shl nsw i64 %260, 6
  %262 = add nsw i64 %261, %8
  %263 = inttoptr i64 %262 to ptr
  %264 = load i32, ptr %263, align 4
  %265 = zext i32 %264 to i64
  %266 = icmp eq i64 %104, %265
  br i1 %266, label %38, label %29
267:
  unreachable
268:
  ret i64 0
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define noundef i64 @emit_and_store(i64 %0) nounwind {
  %2 = add i64 %0, 512
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = add i64 %4, 16
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = add i64 %0, 232
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = add i64 %0, 40
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = icmp eq i64 %13, 0
  br i1 %14, label %15, label %444
15:
  %16 = add i64 %0, 32
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = add i64 %0, 200
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %0, 176
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %0, 184
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add i64 %0, 72
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = add i64 %0, 272
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = add i64 %0, 240
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = add nsw i64 %36, %30
  store i64 %37, ptr %35, align 8
  %38 = add i64 %0, 80
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = shl i64 %40, 3
  %42 = add i64 %41, %33
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = add nsw i64 %44, %30
  store i64 %45, ptr %43, align 8
  %46 = icmp eq i64 %21, 0
  br i1 %46, label %181, label %47
47:
  %48 = add i64 %18, 408
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = icmp eq i64 %50, 0
  br i1 %51, label %181, label %52
52:
  %53 = add i64 %18, 328
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = icmp sgt i64 %55, 3
  br i1 %56, label %57, label %128
57:
  %58 = tail call i64 @llvm.usub.sat.i64(i64 %55, i64 12)
  %59 = icmp samesign ult i64 %55, 13
  br i1 %59, label %93, label %60
60:
  %61 = phi i64 [ %90, %60 ], [ 0, %57 ]
  %62 = phi i64 [ %91, %60 ], [ 0, %57 ]
  %63 = shl nsw i64 %62, 3
  %64 = add nsw i64 %63, %21
  %65 = add nsw i64 %63, %24
  %66 = inttoptr i64 %64 to ptr
  %67 = load <4 x i64>, ptr %66, align 8
  %68 = add i64 %64, 32
  %69 = inttoptr i64 %68 to ptr
  %70 = load <4 x i64>, ptr %69, align 8
  %71 = add i64 %64, 64
  %72 = inttoptr i64 %71 to ptr
  %73 = load <4 x i64>, ptr %72, align 8
  %74 = inttoptr i64 %65 to ptr
  %75 = load <4 x i64>, ptr %74, align 8
  %76 = add i64 %65, 32
  %77 = inttoptr i64 %76 to ptr
  %78 = load <4 x i64>, ptr %77, align 8
  %79 = add i64 %65, 64
  %80 = inttoptr i64 %79 to ptr
  %81 = load <4 x i64>, ptr %80, align 8
  %82 = icmp ne <4 x i64> %67, %75
  %83 = icmp ne <4 x i64> %70, %78
  %84 = or <4 x i1> %82, %83
  %85 = icmp ne <4 x i64> %73, %81
  %86 = or <4 x i1> %84, %85
  %87 = bitcast <4 x i1> %86 to i4
  %88 = icmp ne i4 %87, 0
  %89 = zext i1 %88 to i64
  %90 = or i64 %61, %89
  %91 = add nuw nsw i64 %62, 12
  %92 = icmp slt i64 %91, %58
  br i1 %92, label %60, label %93
93:
  %94 = phi i64 [ 0, %57 ], [ %90, %60 ]
  %95 = shl nsw i64 %58, 3
  %96 = add nsw i64 %95, %21
  %97 = add nsw i64 %95, %24
  %98 = sub nsw i64 %55, %58
  %99 = add nsw i64 %98, -4
  %100 = inttoptr i64 %96 to ptr
  %101 = load <4 x i64>, ptr %100, align 8
  %102 = shl i64 %99, 2
  %103 = and i64 %102, -8
  %104 = add i64 %103, %96
  %105 = inttoptr i64 %104 to ptr
  %106 = load <4 x i64>, ptr %105, align 8
  %107 = shl i64 %99, 3
  %108 = add i64 %107, %96
  %109 = inttoptr i64 %108 to ptr
  %110 = load <4 x i64>, ptr %109, align 8
  %111 = inttoptr i64 %97 to ptr
  %112 = load <4 x i64>, ptr %111, align 8
  %113 = add i64 %103, %97
  %114 = inttoptr i64 %113 to ptr
  %115 = load <4 x i64>, ptr %114, align 8
  %116 = add i64 %107, %97
  %117 = inttoptr i64 %116 to ptr
  %118 = load <4 x i64>, ptr %117, align 8
  %119 = icmp ne <4 x i64> %101, %112
  %120 = icmp ne <4 x i64> %106, %115
  %121 = or <4 x i1> %119, %120
  %122 = icmp ne <4 x i64> %110, %118
  %123 = or <4 x i1> %121, %122
  %124 = bitcast <4 x i1> %123 to i4
  %125 = icmp ne i4 %124, 0
  %126 = zext i1 %125 to i64
  %127 = or i64 %94, %126
  br label %416
128:
  %129 = and i64 %55, 2
  %130 = icmp eq i64 %129, 0
  br i1 %130, label %139, label %131
131:
  %132 = inttoptr i64 %21 to ptr
  %133 = load <2 x i64>, ptr %132, align 8
  %134 = inttoptr i64 %24 to ptr
  %135 = load <2 x i64>, ptr %134, align 8
  %136 = icmp ne <2 x i64> %133, %135
  %137 = bitcast <2 x i1> %136 to i2
  %138 = zext i2 %137 to i64
  br label %139
139:
  %140 = phi i64 [ %138, %131 ], [ 0, %128 ]
  %141 = phi i64 [ 16, %131 ], [ 0, %128 ]
  %142 = and i64 %55, 1
  %143 = icmp eq i64 %142, 0
  br i1 %143, label %416, label %144
144:
  %145 = add i64 %141, %21
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  %148 = add i64 %141, %24
  %149 = inttoptr i64 %148 to ptr
  %150 = load i64, ptr %149, align 8
  %151 = icmp ne i64 %147, %150
  %152 = zext i1 %151 to i64
  %153 = or i64 %140, %152
  br label %416
154:
  %155 = add i64 %0, 264
  %156 = inttoptr i64 %155 to ptr
  %157 = load i64, ptr %156, align 8
  %158 = add i64 %0, 280
  %159 = inttoptr i64 %158 to ptr
  %160 = load i64, ptr %159, align 8
  %161 = or i64 %160, %157
  %162 = add i64 %0, 256
  %163 = inttoptr i64 %162 to ptr
  %164 = load i64, ptr %163, align 8
  %165 = or i64 %161, %164
  %166 = icmp eq i64 %165, 0
  br i1 %166, label %167, label %444
167:
  store i64 1, ptr %156, align 8
  %168 = add i64 %18, 288
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = icmp eq i64 %170, 0
  br i1 %171, label %444, label %172
172:
  %173 = add i64 %0, 88
  %174 = inttoptr i64 %173 to ptr
  %175 = load i64, ptr %174, align 8
  %176 = inttoptr i64 %175 to ptr
  %177 = tail call i64 %176(i64 %0, i64 %170)
  %178 = and i64 %177, -257
  %179 = icmp eq i64 %178, 2
  br i1 %179, label %444, label %180
180:
  store i64 2, ptr %12, align 8
  br label %444
181:
  %182 = add i64 %0, 56
  %183 = inttoptr i64 %182 to ptr
  store i64 %24, ptr %183, align 8
  %184 = add i64 %0, 64
  %185 = inttoptr i64 %184 to ptr
  store i64 %27, ptr %185, align 8
  %186 = add i64 %18, 296
  %187 = inttoptr i64 %186 to ptr
  %188 = load i64, ptr %187, align 8
  %189 = icmp eq i64 %188, 0
  br i1 %189, label %430, label %419
190:
  store i64 %21, ptr %183, align 8
  store i64 %24, ptr %185, align 8
  %191 = add i64 %18, 304
  %192 = inttoptr i64 %191 to ptr
  %193 = load i64, ptr %192, align 8
  %194 = icmp eq i64 %193, 0
  br i1 %194, label %198, label %433
195:
  %196 = xor i1 %431, true
  %197 = and i1 %46, %196
  br i1 %197, label %198, label %341
198:
  %199 = load i64, ptr %17, align 8
  %200 = load i64, ptr %9, align 8
  %201 = add nsw i64 %200, 1
  store i64 %201, ptr %9, align 8
  %202 = add i64 %0, 216
  %203 = inttoptr i64 %202 to ptr
  %204 = load i64, ptr %203, align 8
  %205 = icmp slt i64 %200, %204
  br i1 %205, label %206, label %346
206:
  %207 = add i64 %199, 336
  %208 = inttoptr i64 %207 to ptr
  %209 = load i64, ptr %208, align 8
  %210 = add i64 %199, 328
  %211 = inttoptr i64 %210 to ptr
  %212 = load i64, ptr %211, align 8
  %213 = add i64 %0, 208
  %214 = inttoptr i64 %213 to ptr
  %215 = load i64, ptr %214, align 8
  %216 = shl i64 %200, 3
  %217 = add nsw i64 %212, %209
  %218 = mul nsw i64 %217, %216
  %219 = add nsw i64 %218, %215
  %220 = shl nsw i64 %209, 3
  %221 = add nsw i64 %219, %220
  %222 = icmp sgt i64 %212, 3
  br i1 %222, label %223, label %234
223:
  %224 = phi i64 [ %231, %223 ], [ 0, %206 ]
  %225 = shl nsw i64 %224, 3
  %226 = add nsw i64 %225, %24
  %227 = add nsw i64 %225, %221
  %228 = inttoptr i64 %226 to ptr
  %229 = load <4 x i64>, ptr %228, align 8
  %230 = inttoptr i64 %227 to ptr
  store <4 x i64> %229, ptr %230, align 8
  %231 = add nuw nsw i64 %224, 4
  %232 = add nuw nsw i64 %224, 8
  %233 = icmp sgt i64 %232, %212
  br i1 %233, label %234, label %223
234:
  %235 = phi i64 [ 0, %206 ], [ %231, %223 ]
  %236 = and i64 %212, 2
  %237 = icmp eq i64 %236, 0
  br i1 %237, label %246, label %238
238:
  %239 = shl nsw i64 %235, 3
  %240 = add nsw i64 %239, %24
  %241 = add nsw i64 %239, %221
  %242 = inttoptr i64 %240 to ptr
  %243 = load <2 x i64>, ptr %242, align 8
  %244 = inttoptr i64 %241 to ptr
  store <2 x i64> %243, ptr %244, align 8
  %245 = add nsw i64 %235, 2
  br label %246
246:
  %247 = phi i64 [ %245, %238 ], [ %235, %234 ]
  %248 = and i64 %212, 1
  %249 = icmp eq i64 %248, 0
  br i1 %249, label %257, label %250
250:
  %251 = shl i64 %247, 3
  %252 = add i64 %251, %24
  %253 = inttoptr i64 %252 to ptr
  %254 = load i64, ptr %253, align 8
  %255 = add i64 %251, %221
  %256 = inttoptr i64 %255 to ptr
  store i64 %254, ptr %256, align 8
  br label %257
257:
  %258 = add i64 %0, 224
  %259 = inttoptr i64 %258 to ptr
  %260 = load i64, ptr %259, align 8
  %261 = icmp eq i64 %260, 0
  br i1 %261, label %266, label %262
262:
  %263 = load i64, ptr %39, align 8
  %264 = add i64 %260, %216
  %265 = inttoptr i64 %264 to ptr
  store i64 %263, ptr %265, align 8
  br label %266
266:
  %267 = icmp eq i64 %209, 0
  br i1 %267, label %346, label %268
268:
  %269 = load i64, ptr %17, align 8
  %270 = add i64 %269, 320
  %271 = inttoptr i64 %270 to ptr
  %272 = load i64, ptr %271, align 8
  %273 = add i64 %269, 312
  %274 = inttoptr i64 %273 to ptr
  %275 = load i64, ptr %274, align 8
  %276 = add i64 %269, 368
  %277 = inttoptr i64 %276 to ptr
  %278 = load i64, ptr %277, align 8
  %279 = icmp eq i64 %278, 0
  br i1 %279, label %299, label %280
280:
  %281 = add i64 %0, 192
  %282 = inttoptr i64 %281 to ptr
  %283 = load i64, ptr %282, align 8
  %284 = shl i64 %272, 2
  %285 = add i64 %284, %24
  %286 = inttoptr i64 %285 to ptr
  %287 = load i32, ptr %286, align 4
  %288 = add i64 %283, %284
  %289 = inttoptr i64 %288 to ptr
  store i32 %287, ptr %289, align 4
  %290 = add i64 %269, 352
  %291 = inttoptr i64 %290 to ptr
  %292 = load i64, ptr %291, align 8
  %293 = add i64 %269, 360
  %294 = inttoptr i64 %293 to ptr
  %295 = load i64, ptr %294, align 8
  %296 = or i64 %295, %275
  %297 = inttoptr i64 %292 to ptr
  %298 = tail call i64 %297(i64 %0, i64 %24, i64 %283, i64 %296)
  br label %299
299:
  %300 = phi i64 [ %283, %280 ], [ %24, %268 ]
  %301 = icmp eq i64 %275, 0
  br i1 %301, label %320, label %302
302:
  %303 = load i64, ptr %26, align 8
  store i64 %300, ptr %183, align 8
  store i64 %303, ptr %185, align 8
  %304 = add i64 %0, 48
  %305 = inttoptr i64 %304 to ptr
  %306 = load i64, ptr %305, align 8
  %307 = add i64 %0, 88
  %308 = inttoptr i64 %307 to ptr
  %309 = load i64, ptr %308, align 8
  %310 = inttoptr i64 %309 to ptr
  %311 = tail call i64 %310(i64 %0, i64 %275)
  %312 = load i64, ptr %12, align 8
  %313 = icmp eq i64 %312, 0
  br i1 %313, label %314, label %318
314:
  %315 = load i64, ptr %305, align 8
  %316 = sub nsw i64 %315, %306
  %317 = ashr i64 %316, 2
  br label %318
318:
  %319 = phi i64 [ %317, %314 ], [ 0, %302 ]
  store i64 %306, ptr %305, align 8
  br label %320
320:
  %321 = phi i64 [ %319, %318 ], [ %272, %299 ]
  %322 = phi i64 [ %306, %318 ], [ %300, %299 ]
  %323 = add i64 %269, 336
  %324 = inttoptr i64 %323 to ptr
  %325 = load i64, ptr %324, align 8
  %326 = shl i64 %325, 3
  %327 = add i64 %219, -8
  %328 = add i64 %327, %326
  %329 = inttoptr i64 %328 to ptr
  store i64 0, ptr %329, align 8
  %330 = icmp slt i64 %321, 1
  br i1 %330, label %346, label %331
331:
  %332 = phi i64 [ %333, %331 ], [ 0, %320 ]
  %333 = add nuw nsw i64 %332, 1
  %334 = shl i64 %332, 2
  %335 = add i64 %334, %322
  %336 = inttoptr i64 %335 to ptr
  %337 = load i32, ptr %336, align 4
  %338 = add i64 %334, %219
  %339 = inttoptr i64 %338 to ptr
  store i32 %337, ptr %339, align 4
  %340 = icmp eq i64 %321, %333
  br i1 %340, label %346, label %331
341:
  %342 = add i64 %0, 248
  %343 = inttoptr i64 %342 to ptr
  %344 = load i64, ptr %343, align 8
  %345 = add nsw i64 %344, %30
  store i64 %345, ptr %343, align 8
  br label %346
346:
  %347 = phi i1 [ false, %341 ], [ true, %198 ], [ true, %266 ], [ true, %320 ], [ true, %331 ]
  %348 = add i64 %0, 280
  %349 = inttoptr i64 %348 to ptr
  %350 = load i64, ptr %349, align 8
  %351 = icmp eq i64 %350, 0
  br i1 %351, label %352, label %399
352:
  %353 = add i64 %0, 256
  %354 = inttoptr i64 %353 to ptr
  %355 = load i64, ptr %354, align 8
  %356 = icmp eq i64 %355, 0
  br i1 %356, label %357, label %399
357:
  store i64 %24, ptr %183, align 8
  store i64 %27, ptr %185, align 8
  br i1 %347, label %374, label %358
358:
  %359 = add i64 %18, 272
  %360 = inttoptr i64 %359 to ptr
  %361 = load i64, ptr %360, align 8
  %362 = icmp eq i64 %361, 0
  br i1 %362, label %374, label %363
363:
  %364 = add i64 %0, 88
  %365 = inttoptr i64 %364 to ptr
  %366 = load i64, ptr %365, align 8
  %367 = inttoptr i64 %366 to ptr
  %368 = tail call i64 %367(i64 %0, i64 %361)
  %369 = and i64 %368, -257
  %370 = icmp eq i64 %369, 2
  br i1 %370, label %372, label %371
371:
  store i64 2, ptr %12, align 8
  br label %372
372:
  %373 = icmp eq i64 %368, 258
  br label %374
374:
  %375 = phi i1 [ true, %357 ], [ %373, %372 ], [ true, %358 ]
  br i1 %46, label %377, label %376
376:
  store i64 %21, ptr %183, align 8
  store i64 %24, ptr %185, align 8
  br label %377
377:
  br i1 %375, label %378, label %395
378:
  %379 = select i1 %46, i64 280, i64 288
  %380 = add i64 %379, %18
  %381 = inttoptr i64 %380 to ptr
  %382 = load i64, ptr %381, align 8
  %383 = icmp eq i64 %382, 0
  br i1 %383, label %399, label %384
384:
  %385 = add i64 %0, 88
  %386 = inttoptr i64 %385 to ptr
  %387 = load i64, ptr %386, align 8
  %388 = inttoptr i64 %387 to ptr
  %389 = tail call i64 %388(i64 %0, i64 %382)
  %390 = and i64 %389, -257
  %391 = icmp eq i64 %390, 2
  br i1 %391, label %393, label %392
392:
  store i64 2, ptr %12, align 8
  br label %393
393:
  %394 = icmp eq i64 %389, 258
  br i1 %394, label %399, label %395
395:
  %396 = load i64, ptr %12, align 8
  %397 = icmp eq i64 %396, 0
  br i1 %397, label %398, label %399
398:
  store i64 1, ptr %354, align 8
  br label %399
399:
  br i1 %46, label %401, label %400
400:
  store i64 %21, ptr %183, align 8
  store i64 %24, ptr %185, align 8
  br label %444
401:
  store i64 %24, ptr %183, align 8
  store i64 %27, ptr %185, align 8
  %402 = load i64, ptr %12, align 8
  %403 = icmp eq i64 %402, 0
  br i1 %403, label %404, label %444
404:
  %405 = add i64 %0, 256
  %406 = inttoptr i64 %405 to ptr
  %407 = load i64, ptr %406, align 8
  %408 = icmp eq i64 %407, 0
  br i1 %408, label %409, label %415
409:
  %410 = load i64, ptr %9, align 8
  %411 = add i64 %0, 216
  %412 = inttoptr i64 %411 to ptr
  %413 = load i64, ptr %412, align 8
  %414 = icmp sgt i64 %410, %413
  br i1 %414, label %415, label %444
415:
  store i64 4, ptr %12, align 8
  br label %444
416:
  %417 = phi i64 [ %127, %93 ], [ %153, %144 ], [ %140, %139 ]
  %418 = icmp eq i64 %417, 0
  br i1 %418, label %154, label %181
419:
  %420 = add i64 %0, 88
  %421 = inttoptr i64 %420 to ptr
  %422 = load i64, ptr %421, align 8
  %423 = inttoptr i64 %422 to ptr
  %424 = tail call i64 %423(i64 %0, i64 %188)
  %425 = and i64 %424, -257
  %426 = icmp eq i64 %425, 2
  br i1 %426, label %428, label %427
427:
  store i64 2, ptr %12, align 8
  br label %428
428:
  %429 = icmp ne i64 %424, 258
  br label %430
430:
  %431 = phi i1 [ %429, %428 ], [ false, %181 ]
  %432 = or i1 %46, %431
  br i1 %432, label %195, label %190
433:
  %434 = add i64 %0, 88
  %435 = inttoptr i64 %434 to ptr
  %436 = load i64, ptr %435, align 8
  %437 = inttoptr i64 %436 to ptr
  %438 = tail call i64 %437(i64 %0, i64 %193)
  %439 = and i64 %438, -257
  %440 = icmp eq i64 %439, 2
  br i1 %440, label %442, label %441
441:
  store i64 2, ptr %12, align 8
  br label %442
442:
  %443 = icmp eq i64 %438, 258
  br i1 %443, label %198, label %341
444:
  %445 = load i64, ptr %12, align 8
  %446 = and i64 %445, 2
  %447 = icmp eq i64 %446, 0
  br i1 %447, label %449, label %448
448:
  store i64 %10, ptr %9, align 8
  br label %449
449:
  %450 = icmp eq i64 %7, 0
  br i1 %450, label %1134, label %451
451:
  %452 = load i64, ptr %12, align 8
  %453 = icmp eq i64 %452, 0
  br i1 %453, label %454, label %1134
454:
  %455 = load i64, ptr %9, align 8
  %456 = add i64 %0, 216
  %457 = inttoptr i64 %456 to ptr
  %458 = load i64, ptr %457, align 8
  %459 = icmp sgt i64 %455, %458
  br i1 %459, label %460, label %463
460:
  %461 = add i64 %7, 144
  %462 = inttoptr i64 %461 to ptr
  store i64 0, ptr %462, align 8
  store i64 4, ptr %12, align 8
  br label %1134
463:
  %464 = add i64 %7, 64
  %465 = inttoptr i64 %464 to ptr
  %466 = load i64, ptr %465, align 8
  %467 = add i64 %0, 32
  %468 = inttoptr i64 %467 to ptr
  %469 = load i64, ptr %468, align 8
  %470 = add i64 %0, 200
  %471 = inttoptr i64 %470 to ptr
  %472 = load i64, ptr %471, align 8
  %473 = add i64 %0, 176
  %474 = inttoptr i64 %473 to ptr
  %475 = load i64, ptr %474, align 8
  %476 = icmp sgt i64 %455, %10
  %477 = add i64 %466, 112
  %478 = inttoptr i64 %477 to ptr
  %479 = load i64, ptr %478, align 8
  br i1 %476, label %480, label %897
480:
  %481 = add i64 %0, 208
  %482 = inttoptr i64 %481 to ptr
  %483 = load i64, ptr %482, align 8
  %484 = shl i64 %10, 3
  %485 = inttoptr i64 %466 to ptr
  %486 = load i64, ptr %485, align 8
  %487 = mul nsw i64 %486, %484
  %488 = add nsw i64 %487, %483
  %489 = add i64 %466, 96
  %490 = inttoptr i64 %489 to ptr
  %491 = load i64, ptr %490, align 8
  %492 = add i64 %466, 104
  %493 = inttoptr i64 %492 to ptr
  %494 = load i64, ptr %493, align 8
  %495 = add i64 %466, 424
  %496 = inttoptr i64 %495 to ptr
  %497 = load i64, ptr %496, align 8
  %498 = icmp sgt i64 %497, 4
  br i1 %498, label %499, label %590
499:
  %500 = tail call i64 @llvm.usub.sat.i64(i64 %497, i64 12)
  %501 = icmp samesign ult i64 %497, 13
  br i1 %501, label %544, label %502
502:
  %503 = phi i64 [ %541, %502 ], [ -7046029254386353131, %499 ]
  %504 = phi i64 [ %542, %502 ], [ 0, %499 ]
  %505 = shl nsw i64 %504, 3
  %506 = add nsw i64 %505, %488
  %507 = inttoptr i64 %506 to ptr
  %508 = load <8 x i32>, ptr %507, align 8
  %509 = add i64 %506, 32
  %510 = inttoptr i64 %509 to ptr
  %511 = load <8 x i32>, ptr %510, align 8
  %512 = add i64 %506, 64
  %513 = inttoptr i64 %512 to ptr
  %514 = load <8 x i32>, ptr %513, align 8
  %515 = add <8 x i32> %508, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %516 = bitcast <8 x i32> %515 to <4 x i64>
  %517 = bitcast <8 x i32> %515 to <4 x i64>
  %518 = and <4 x i64> %517, splat (i64 4294967295)
  %519 = lshr <4 x i64> %516, splat (i64 32)
  %520 = mul nuw <4 x i64> %518, %519
  %521 = add <8 x i32> %511, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %522 = bitcast <8 x i32> %521 to <4 x i64>
  %523 = bitcast <8 x i32> %521 to <4 x i64>
  %524 = and <4 x i64> %523, splat (i64 4294967295)
  %525 = lshr <4 x i64> %522, splat (i64 32)
  %526 = mul nuw <4 x i64> %524, %525
  %527 = add <8 x i32> %514, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %528 = bitcast <8 x i32> %527 to <4 x i64>
  %529 = bitcast <8 x i32> %527 to <4 x i64>
  %530 = and <4 x i64> %529, splat (i64 4294967295)
  %531 = lshr <4 x i64> %528, splat (i64 32)
  %532 = mul nuw <4 x i64> %530, %531
  %533 = add <4 x i64> %526, %520
  %534 = add <4 x i64> %533, %532
  %535 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %534)
  %536 = xor i64 %535, %503
  %537 = zext i64 %536 to i128
  %538 = mul nuw i128 %537, 15485907386658061715
  %539 = lshr i128 %538, 64
  %540 = xor i128 %539, %538
  %541 = trunc i128 %540 to i64
  %542 = add nuw nsw i64 %504, 12
  %543 = icmp slt i64 %542, %500
  br i1 %543, label %502, label %544
544:
  %545 = phi i64 [ -7046029254386353131, %499 ], [ %541, %502 ]
  %546 = shl nsw i64 %500, 3
  %547 = add nsw i64 %546, %488
  %548 = sub nsw i64 %497, %500
  %549 = inttoptr i64 %547 to ptr
  %550 = load <8 x i32>, ptr %549, align 8
  %551 = shl i64 %548, 2
  %552 = and i64 %551, -8
  %553 = add i64 %547, -16
  %554 = add i64 %553, %552
  %555 = inttoptr i64 %554 to ptr
  %556 = load <8 x i32>, ptr %555, align 8
  %557 = shl i64 %497, 3
  %558 = add i64 %488, -32
  %559 = add i64 %558, %557
  %560 = inttoptr i64 %559 to ptr
  %561 = load <8 x i32>, ptr %560, align 8
  %562 = add <8 x i32> %550, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %563 = bitcast <8 x i32> %562 to <4 x i64>
  %564 = bitcast <8 x i32> %562 to <4 x i64>
  %565 = and <4 x i64> %564, splat (i64 4294967295)
  %566 = lshr <4 x i64> %563, splat (i64 32)
  %567 = mul nuw <4 x i64> %565, %566
  %568 = add <8 x i32> %556, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %569 = bitcast <8 x i32> %568 to <4 x i64>
  %570 = bitcast <8 x i32> %568 to <4 x i64>
  %571 = and <4 x i64> %570, splat (i64 4294967295)
  %572 = lshr <4 x i64> %569, splat (i64 32)
  %573 = mul nuw <4 x i64> %571, %572
  %574 = add <8 x i32> %561, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %575 = bitcast <8 x i32> %574 to <4 x i64>
  %576 = bitcast <8 x i32> %574 to <4 x i64>
  %577 = and <4 x i64> %576, splat (i64 4294967295)
  %578 = lshr <4 x i64> %575, splat (i64 32)
  %579 = mul nuw <4 x i64> %577, %578
  %580 = add <4 x i64> %573, %567
  %581 = add <4 x i64> %580, %579
  %582 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %581)
  %583 = xor i64 %582, %545
  %584 = zext i64 %583 to i128
  %585 = mul nuw i128 %584, 15485907386658061715
  %586 = lshr i128 %585, 64
  %587 = xor i128 %586, %585
  %588 = trunc i128 %587 to i64
  %589 = and i64 %497, 1
  br label %650
590:
  %591 = add nsw i64 %497, -1
  %592 = icmp slt i64 %497, 2
  br i1 %592, label %593, label %618
593:
  %594 = phi i64 [ -7046029254386353131, %618 ], [ -7046029254386353131, %590 ], [ %648, %628 ]
  %595 = and i64 %497, 1
  %596 = icmp eq i64 %595, 0
  br i1 %596, label %603, label %597
597:
  %598 = shl i64 %591, 3
  %599 = add i64 %598, %488
  %600 = inttoptr i64 %599 to ptr
  %601 = load i64, ptr %600, align 8
  %602 = xor i64 %601, %594
  br label %603
603:
  %604 = phi i64 [ %602, %597 ], [ %594, %593 ]
  %605 = lshr i64 %604, 32
  %606 = xor i64 %605, %604
  %607 = mul i64 %606, -2960836687051489901
  %608 = lshr i64 %607, 32
  %609 = xor i64 %608, %607
  %610 = mul i64 %609, -2960836687051489901
  %611 = lshr i64 %610, 32
  %612 = xor i64 %611, %610
  %613 = tail call i64 @llvm.usub.sat.i64(i64 %497, i64 12)
  %614 = shl nsw i64 %613, 3
  %615 = add nsw i64 %614, %488
  %616 = sub nsw i64 %497, %613
  %617 = inttoptr i64 %615 to ptr
  br label %650
618:
  %619 = and i64 %591, -9223372036854775807
  %620 = icmp eq i64 %619, 1
  %621 = icmp ne i64 %497, 2
  %622 = zext i1 %621 to i64
  %623 = zext i1 %620 to i64
  %624 = add nuw nsw i64 %623, %622
  %625 = icmp eq i64 %624, 0
  br i1 %625, label %593, label %626
626:
  %627 = add i64 %488, 8
  br label %628
628:
  %629 = phi i64 [ -7046029254386353131, %626 ], [ %648, %628 ]
  %630 = phi i64 [ 0, %626 ], [ %633, %628 ]
  %631 = phi i64 [ %624, %626 ], [ %632, %628 ]
  %632 = add nsw i64 %631, -1
  %633 = add nuw nsw i64 %630, 2
  %634 = shl i64 %630, 3
  %635 = add i64 %634, %488
  %636 = inttoptr i64 %635 to ptr
  %637 = load i64, ptr %636, align 8
  %638 = xor i64 %637, -2960836687051489901
  %639 = add i64 %627, %634
  %640 = inttoptr i64 %639 to ptr
  %641 = load i64, ptr %640, align 8
  %642 = xor i64 %641, %629
  %643 = zext i64 %638 to i128
  %644 = zext i64 %642 to i128
  %645 = mul nuw i128 %644, %643
  %646 = lshr i128 %645, 64
  %647 = xor i128 %646, %645
  %648 = trunc i128 %647 to i64
  %649 = icmp samesign ugt i64 %631, 1
  br i1 %649, label %628, label %593
650:
  %651 = phi ptr [ %617, %603 ], [ %549, %544 ]
  %652 = phi i64 [ %616, %603 ], [ %548, %544 ]
  %653 = phi i64 [ %615, %603 ], [ %547, %544 ]
  %654 = phi i64 [ %614, %603 ], [ %546, %544 ]
  %655 = phi i64 [ %613, %603 ], [ %500, %544 ]
  %656 = phi i64 [ %595, %603 ], [ %589, %544 ]
  %657 = phi i64 [ %612, %603 ], [ %588, %544 ]
  %658 = or i64 %657, 4294967296
  %659 = add i64 %466, 64
  %660 = inttoptr i64 %659 to ptr
  %661 = load i64, ptr %660, align 8
  %662 = shl i64 64, %494
  %663 = add nsw i64 %662, -1
  %664 = sub nsw i64 64, %494
  %665 = lshr i64 %658, %664
  %666 = shl nsw i64 %665, 6
  %667 = lshr i64 %658, 32
  %668 = trunc nuw i64 %667 to i32
  %669 = insertelement <8 x i32> poison, i32 %668, i64 0
  %670 = shufflevector <8 x i32> %669, <8 x i32> poison, <8 x i32> zeroinitializer
  %671 = shl nsw i64 %486, 3
  %672 = icmp sgt i64 %497, 3
  %673 = and i64 %497, 2
  %674 = icmp eq i64 %673, 0
  %675 = inttoptr i64 %488 to ptr
  %676 = icmp eq i64 %656, 0
  %677 = icmp sgt i64 %655, 0
  %678 = add nsw i64 %652, -4
  %679 = shl i64 %678, 2
  %680 = and i64 %679, -8
  %681 = shl i64 %678, 3
  %682 = add i64 %680, %653
  %683 = inttoptr i64 %682 to ptr
  %684 = add i64 %681, %653
  %685 = inttoptr i64 %684 to ptr
  br label %699
686:
  %687 = add i64 %466, 128
  %688 = inttoptr i64 %687 to ptr
  %689 = load i64, ptr %688, align 8
  %690 = icmp slt i64 %479, %689
  br i1 %690, label %691, label %1003
691:
  %692 = add nsw i64 %479, 1
  store i64 %692, ptr %478, align 8
  %693 = load i64, ptr %660, align 8
  %694 = load i64, ptr %485, align 8
  %695 = shl i64 %479, 3
  %696 = mul i64 %695, %694
  %697 = add nsw i64 %696, %693
  %698 = icmp sgt i64 %486, 3
  br i1 %698, label %815, label %826
699:
  %700 = phi i64 [ %666, %650 ], [ %812, %810 ]
  %701 = add nsw i64 %700, %491
  %702 = inttoptr i64 %701 to ptr
  %703 = load <16 x i32>, ptr %702, align 64
  %704 = shufflevector <16 x i32> %703, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %705 = icmp eq <8 x i32> %704, %670
  %706 = bitcast <8 x i1> %705 to i8
  %707 = icmp eq i8 %706, 0
  br i1 %707, label %806, label %708
708:
  %709 = zext i8 %706 to i64
  br label %710
710:
  %711 = phi i64 [ %804, %802 ], [ %709, %708 ]
  %712 = tail call i64 @llvm.cttz.i64(i64 %711, i1 false)
  %713 = shl nuw nsw i64 %712, 3
  %714 = add i64 %713, %701
  %715 = inttoptr i64 %714 to ptr
  %716 = load i64, ptr %715, align 8
  %717 = and i64 %716, 4294967295
  %718 = add nsw i64 %717, -1
  %719 = mul nsw i64 %671, %718
  %720 = add nsw i64 %719, %661
  br i1 %672, label %721, label %778
721:
  br i1 %677, label %722, label %755
722:
  %723 = phi i64 [ %752, %722 ], [ 0, %721 ]
  %724 = phi i64 [ %753, %722 ], [ 0, %721 ]
  %725 = shl nsw i64 %724, 3
  %726 = add nsw i64 %725, %720
  %727 = add nsw i64 %725, %488
  %728 = inttoptr i64 %726 to ptr
  %729 = load <4 x i64>, ptr %728, align 8
  %730 = add i64 %726, 32
  %731 = inttoptr i64 %730 to ptr
  %732 = load <4 x i64>, ptr %731, align 8
  %733 = add i64 %726, 64
  %734 = inttoptr i64 %733 to ptr
  %735 = load <4 x i64>, ptr %734, align 8
  %736 = inttoptr i64 %727 to ptr
  %737 = load <4 x i64>, ptr %736, align 8
  %738 = add i64 %727, 32
  %739 = inttoptr i64 %738 to ptr
  %740 = load <4 x i64>, ptr %739, align 8
  %741 = add i64 %727, 64
  %742 = inttoptr i64 %741 to ptr
  %743 = load <4 x i64>, ptr %742, align 8
  %744 = icmp ne <4 x i64> %729, %737
  %745 = icmp ne <4 x i64> %732, %740
  %746 = or <4 x i1> %744, %745
  %747 = icmp ne <4 x i64> %735, %743
  %748 = or <4 x i1> %746, %747
  %749 = bitcast <4 x i1> %748 to i4
  %750 = icmp ne i4 %749, 0
  %751 = zext i1 %750 to i64
  %752 = or i64 %723, %751
  %753 = add nuw nsw i64 %724, 12
  %754 = icmp slt i64 %753, %655
  br i1 %754, label %722, label %755
755:
  %756 = phi i64 [ 0, %721 ], [ %752, %722 ]
  %757 = add nsw i64 %720, %654
  %758 = inttoptr i64 %757 to ptr
  %759 = load <4 x i64>, ptr %758, align 8
  %760 = add i64 %757, %680
  %761 = inttoptr i64 %760 to ptr
  %762 = load <4 x i64>, ptr %761, align 8
  %763 = add i64 %757, %681
  %764 = inttoptr i64 %763 to ptr
  %765 = load <4 x i64>, ptr %764, align 8
  %766 = load <4 x i64>, ptr %651, align 8
  %767 = load <4 x i64>, ptr %683, align 8
  %768 = load <4 x i64>, ptr %685, align 8
  %769 = icmp ne <4 x i64> %759, %766
  %770 = icmp ne <4 x i64> %762, %767
  %771 = or <4 x i1> %769, %770
  %772 = icmp ne <4 x i64> %765, %768
  %773 = or <4 x i1> %771, %772
  %774 = bitcast <4 x i1> %773 to i4
  %775 = icmp ne i4 %774, 0
  %776 = zext i1 %775 to i64
  %777 = or i64 %756, %776
  br label %799
778:
  br i1 %674, label %786, label %779
779:
  %780 = inttoptr i64 %720 to ptr
  %781 = load <2 x i64>, ptr %780, align 8
  %782 = load <2 x i64>, ptr %675, align 8
  %783 = icmp ne <2 x i64> %781, %782
  %784 = bitcast <2 x i1> %783 to i2
  %785 = zext i2 %784 to i64
  br label %786
786:
  %787 = phi i64 [ %785, %779 ], [ 0, %778 ]
  %788 = phi i64 [ 16, %779 ], [ 0, %778 ]
  br i1 %676, label %799, label %789
789:
  %790 = add i64 %788, %720
  %791 = inttoptr i64 %790 to ptr
  %792 = load i64, ptr %791, align 8
  %793 = add i64 %788, %488
  %794 = inttoptr i64 %793 to ptr
  %795 = load i64, ptr %794, align 8
  %796 = icmp ne i64 %792, %795
  %797 = zext i1 %796 to i64
  %798 = or i64 %787, %797
  br label %799
799:
  %800 = phi i64 [ %777, %755 ], [ %798, %789 ], [ %787, %786 ]
  %801 = icmp eq i64 %800, 0
  br i1 %801, label %813, label %802
802:
  %803 = add nsw i64 %711, -1
  %804 = and i64 %803, %711
  %805 = icmp eq i64 %804, 0
  br i1 %805, label %806, label %710
806:
  %807 = icmp eq <8 x i32> %704, zeroinitializer
  %808 = bitcast <8 x i1> %807 to i8
  %809 = icmp eq i8 %808, 0
  br i1 %809, label %810, label %686
810:
  %811 = add nsw i64 %700, 64
  %812 = and i64 %811, %663
  br label %699
813:
  %814 = icmp eq i64 %717, 0
  br i1 %814, label %686, label %1003
815:
  %816 = phi i64 [ %823, %815 ], [ 0, %691 ]
  %817 = shl nsw i64 %816, 3
  %818 = add nsw i64 %817, %488
  %819 = add nsw i64 %817, %697
  %820 = inttoptr i64 %818 to ptr
  %821 = load <4 x i64>, ptr %820, align 8
  %822 = inttoptr i64 %819 to ptr
  store <4 x i64> %821, ptr %822, align 8
  %823 = add nuw nsw i64 %816, 4
  %824 = add nuw nsw i64 %816, 8
  %825 = icmp sgt i64 %824, %486
  br i1 %825, label %826, label %815
826:
  %827 = phi i64 [ 0, %691 ], [ %823, %815 ]
  %828 = and i64 %486, 2
  %829 = icmp eq i64 %828, 0
  br i1 %829, label %838, label %830
830:
  %831 = shl nsw i64 %827, 3
  %832 = add nsw i64 %831, %488
  %833 = add nsw i64 %831, %697
  %834 = inttoptr i64 %832 to ptr
  %835 = load <2 x i64>, ptr %834, align 8
  %836 = inttoptr i64 %833 to ptr
  store <2 x i64> %835, ptr %836, align 8
  %837 = add nsw i64 %827, 2
  br label %838
838:
  %839 = phi i64 [ %837, %830 ], [ %827, %826 ]
  %840 = and i64 %486, 1
  %841 = icmp eq i64 %840, 0
  br i1 %841, label %849, label %842
842:
  %843 = shl i64 %839, 3
  %844 = add i64 %843, %488
  %845 = inttoptr i64 %844 to ptr
  %846 = load i64, ptr %845, align 8
  %847 = add i64 %843, %697
  %848 = inttoptr i64 %847 to ptr
  store i64 %846, ptr %848, align 8
  br label %849
849:
  %850 = add i64 %466, 88
  %851 = inttoptr i64 %850 to ptr
  %852 = load i64, ptr %851, align 8
  %853 = add i64 %466, 160
  %854 = inttoptr i64 %853 to ptr
  %855 = load i64, ptr %854, align 8
  %856 = trunc i64 %855 to i32
  %857 = shl i64 %479, 2
  %858 = add i64 %852, %857
  %859 = inttoptr i64 %858 to ptr
  store i32 %856, ptr %859, align 4
  %860 = and i64 %658, -4294967296
  %861 = or i64 %860, %692
  %862 = lshr i64 %861, %664
  %863 = shl nsw i64 %862, 6
  %864 = add nsw i64 %863, %491
  %865 = inttoptr i64 %864 to ptr
  %866 = load <16 x i32>, ptr %865, align 64
  %867 = shufflevector <16 x i32> %866, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %868 = icmp eq <8 x i32> %867, zeroinitializer
  %869 = bitcast <8 x i1> %868 to i8
  %870 = icmp eq i8 %869, 0
  br i1 %870, label %871, label %884
871:
  %872 = phi i64 [ %875, %871 ], [ %863, %849 ]
  %873 = phi i64 [ %882, %871 ], [ 0, %849 ]
  %874 = add nsw i64 %872, 64
  %875 = and i64 %874, %663
  %876 = add nsw i64 %875, %491
  %877 = inttoptr i64 %876 to ptr
  %878 = load <16 x i32>, ptr %877, align 64
  %879 = shufflevector <16 x i32> %878, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %880 = icmp eq <8 x i32> %879, zeroinitializer
  %881 = bitcast <8 x i1> %880 to i8
  %882 = add nuw nsw i64 %873, 1
  %883 = icmp eq i8 %881, 0
  br i1 %883, label %871, label %884
884:
  %885 = phi i64 [ %864, %849 ], [ %876, %871 ]
  %886 = phi i64 [ 0, %849 ], [ %882, %871 ]
  %887 = phi i8 [ %869, %849 ], [ %881, %871 ]
  %888 = tail call i8 @llvm.cttz.i8(i8 %887, i1 true)
  %889 = shl nuw nsw i8 %888, 3
  %890 = zext nneg i8 %889 to i64
  %891 = add i64 %885, %890
  %892 = inttoptr i64 %891 to ptr
  store i64 %861, ptr %892, align 8
  %893 = add i64 %466, 144
  %894 = inttoptr i64 %893 to ptr
  %895 = load i64, ptr %894, align 8
  %896 = tail call i64 @llvm.smax.i64(i64 %895, i64 %886)
  store i64 %896, ptr %894, align 8
  br label %1003
897:
  %898 = phi i64 [ %479, %463 ], [ %1004, %1003 ], [ %1004, %1055 ], [ %1004, %1051 ]
  %899 = icmp slt i64 %898, 0
  br i1 %899, label %900, label %903
900:
  %901 = add i64 %7, 144
  %902 = inttoptr i64 %901 to ptr
  store i64 4, ptr %902, align 8
  store i64 4, ptr %12, align 8
  br label %1134
903:
  %904 = icmp eq i64 %898, %479
  br i1 %904, label %905, label %985
905:
  %906 = load i64, ptr %465, align 8
  %907 = add i64 %906, 112
  %908 = inttoptr i64 %907 to ptr
  %909 = load i64, ptr %908, align 8
  %910 = add i64 %906, 176
  %911 = inttoptr i64 %910 to ptr
  %912 = load i64, ptr %911, align 8
  %913 = add nsw i64 %912, 1
  %914 = add i64 %7, 112
  %915 = inttoptr i64 %914 to ptr
  %916 = load i64, ptr %915, align 8
  %917 = icmp sgt i64 %909, %916
  %918 = zext i1 %917 to i64
  %919 = add nsw i64 %913, %918
  %920 = add i64 %7, 104
  %921 = inttoptr i64 %920 to ptr
  %922 = load i64, ptr %921, align 8
  %923 = add i64 %0, 240
  %924 = inttoptr i64 %923 to ptr
  %925 = load i64, ptr %924, align 8
  %926 = add nsw i64 %925, %922
  %927 = add i64 %7, 120
  %928 = inttoptr i64 %927 to ptr
  %929 = load i64, ptr %928, align 8
  %930 = tail call i64 @llvm.smax.i64(i64 %929, i64 %919)
  %931 = add i64 %7, 96
  %932 = inttoptr i64 %931 to ptr
  %933 = load i64, ptr %932, align 8
  %934 = sub nsw i64 %909, %933
  %935 = add i64 %7, 32
  br label %938
936:
  %937 = icmp eq i64 %940, 4
  br i1 %937, label %1063, label %938
938:
  %939 = phi i64 [ 0, %905 ], [ %940, %936 ]
  %940 = add nuw nsw i64 %939, 1
  switch i64 %939, label %1062 [
    i64 0, label %941
    i64 3, label %952
    i64 1, label %950
    i64 2, label %951
  ]
941:
  %942 = phi i64 [ %930, %952 ], [ %909, %950 ], [ %934, %951 ], [ %926, %938 ]
  %943 = shl nuw nsw i64 %939, 3
  %944 = add i64 %943, %7
  %945 = inttoptr i64 %944 to ptr
  store i64 %942, ptr %945, align 8
  %946 = add i64 %935, %943
  %947 = inttoptr i64 %946 to ptr
  %948 = load i64, ptr %947, align 8
  %949 = icmp eq i64 %948, 0
  br i1 %949, label %936, label %953
950:
  br label %941
951:
  br label %941
952:
  br label %941
953:
  %954 = shl i64 %942, 1
  %955 = and i64 %954, 4294967294
  %956 = or disjoint i64 %955, 1
  %957 = load i64, ptr %3, align 8
  %958 = icmp slt i64 %942, 1073741824
  %959 = select i1 %958, i64 %956, i64 0
  %960 = shl i64 %948, 3
  %961 = add i64 %957, %960
  %962 = inttoptr i64 %961 to ptr
  store i64 %959, ptr %962, align 8
  br label %936
963:
  %964 = icmp eq i64 %472, 0
  br i1 %964, label %965, label %992
965:
  %966 = add i64 %469, 280
  %967 = inttoptr i64 %966 to ptr
  %968 = load i64, ptr %967, align 8
  %969 = icmp eq i64 %968, 0
  br i1 %969, label %1134, label %970
970:
  %971 = add i64 %0, 88
  %972 = inttoptr i64 %971 to ptr
  %973 = load i64, ptr %972, align 8
  %974 = inttoptr i64 %973 to ptr
  %975 = tail call i64 %974(i64 %0, i64 %968)
  %976 = and i64 %975, -257
  %977 = icmp eq i64 %976, 2
  br i1 %977, label %979, label %978
978:
  store i64 2, ptr %12, align 8
  br label %979
979:
  %980 = icmp eq i64 %975, 258
  br i1 %980, label %1134, label %981
981:
  %982 = select i1 %476, i64 5, i64 6
  %983 = add i64 %7, 144
  %984 = inttoptr i64 %983 to ptr
  store i64 %982, ptr %984, align 8
  store i64 4, ptr %12, align 8
  br label %1134
985:
  %986 = icmp eq i64 %472, 0
  br i1 %986, label %1134, label %987
987:
  %988 = add i64 %0, 56
  %989 = inttoptr i64 %988 to ptr
  %990 = add i64 %0, 64
  %991 = inttoptr i64 %990 to ptr
  br label %992
992:
  %993 = phi ptr [ %991, %987 ], [ %1070, %963 ]
  %994 = phi ptr [ %989, %987 ], [ %1068, %963 ]
  store i64 %472, ptr %994, align 8
  store i64 %475, ptr %993, align 8
  %995 = load i64, ptr %468, align 8
  %996 = add i64 %995, 288
  %997 = inttoptr i64 %996 to ptr
  %998 = load i64, ptr %997, align 8
  %999 = icmp eq i64 %998, 0
  br i1 %999, label %1134, label %1104
1000:
  %1001 = add i64 %7, 144
  %1002 = inttoptr i64 %1001 to ptr
  store i64 6, ptr %1002, align 8
  store i64 4, ptr %12, align 8
  br label %1134
1003:
  %1004 = phi i64 [ %479, %884 ], [ -1, %686 ], [ %718, %813 ]
  %1005 = add i64 %7, 136
  %1006 = inttoptr i64 %1005 to ptr
  %1007 = load i64, ptr %1006, align 8
  %1008 = icmp eq i64 %1007, 0
  br i1 %1008, label %897, label %1009
1009:
  %1010 = add i64 %7, 128
  %1011 = inttoptr i64 %1010 to ptr
  %1012 = load i64, ptr %1011, align 8
  %1013 = add i64 %484, 8
  %1014 = mul i64 %1007, %1013
  %1015 = add nsw i64 %1012, %1014
  %1016 = load i64, ptr %465, align 8
  %1017 = add i64 %1016, 160
  %1018 = inttoptr i64 %1017 to ptr
  %1019 = load i64, ptr %1018, align 8
  %1020 = trunc i64 %1019 to i32
  %1021 = inttoptr i64 %1015 to ptr
  store i32 %1020, ptr %1021, align 4
  %1022 = trunc i64 %1004 to i32
  %1023 = add i64 %1015, 4
  %1024 = inttoptr i64 %1023 to ptr
  store i32 %1022, ptr %1024, align 4
  %1025 = add nsw i64 %1015, 8
  %1026 = add nsw i64 %1007, -1
  %1027 = icmp sgt i64 %1007, 4
  br i1 %1027, label %1028, label %1039
1028:
  %1029 = phi i64 [ %1036, %1028 ], [ 0, %1009 ]
  %1030 = shl nsw i64 %1029, 3
  %1031 = add nsw i64 %1030, %475
  %1032 = add nsw i64 %1030, %1025
  %1033 = inttoptr i64 %1031 to ptr
  %1034 = load <4 x i64>, ptr %1033, align 8
  %1035 = inttoptr i64 %1032 to ptr
  store <4 x i64> %1034, ptr %1035, align 8
  %1036 = add nuw nsw i64 %1029, 4
  %1037 = add nuw nsw i64 %1029, 8
  %1038 = icmp slt i64 %1037, %1007
  br i1 %1038, label %1028, label %1039
1039:
  %1040 = phi i64 [ 0, %1009 ], [ %1036, %1028 ]
  %1041 = and i64 %1026, 2
  %1042 = icmp eq i64 %1041, 0
  br i1 %1042, label %1051, label %1043
1043:
  %1044 = shl nsw i64 %1040, 3
  %1045 = add nsw i64 %1044, %475
  %1046 = add nsw i64 %1044, %1025
  %1047 = inttoptr i64 %1045 to ptr
  %1048 = load <2 x i64>, ptr %1047, align 8
  %1049 = inttoptr i64 %1046 to ptr
  store <2 x i64> %1048, ptr %1049, align 8
  %1050 = add nsw i64 %1040, 2
  br label %1051
1051:
  %1052 = phi i64 [ %1050, %1043 ], [ %1040, %1039 ]
  %1053 = and i64 %1026, 1
  %1054 = icmp eq i64 %1053, 0
  br i1 %1054, label %897, label %1055
1055:
  %1056 = shl i64 %1052, 3
  %1057 = add i64 %1056, %475
  %1058 = inttoptr i64 %1057 to ptr
  %1059 = load i64, ptr %1058, align 8
  %1060 = add i64 %1056, %1025
  %1061 = inttoptr i64 %1060 to ptr
  store i64 %1059, ptr %1061, align 8
  br label %897
1062:
  unreachable
1063:
  %1064 = add i64 %0, 184
  %1065 = inttoptr i64 %1064 to ptr
  %1066 = load i64, ptr %1065, align 8
  %1067 = add i64 %0, 56
  %1068 = inttoptr i64 %1067 to ptr
  store i64 %475, ptr %1068, align 8
  %1069 = add i64 %0, 64
  %1070 = inttoptr i64 %1069 to ptr
  store i64 %1066, ptr %1070, align 8
  %1071 = load i64, ptr %468, align 8
  %1072 = add i64 %1071, 272
  %1073 = inttoptr i64 %1072 to ptr
  %1074 = load i64, ptr %1073, align 8
  %1075 = icmp eq i64 %1074, 0
  br i1 %1075, label %963, label %1076
1076:
  %1077 = add i64 %0, 88
  %1078 = inttoptr i64 %1077 to ptr
  %1079 = load i64, ptr %1078, align 8
  %1080 = inttoptr i64 %1079 to ptr
  %1081 = tail call i64 %1080(i64 %0, i64 %1074)
  %1082 = and i64 %1081, -257
  %1083 = icmp eq i64 %1082, 2
  br i1 %1083, label %1085, label %1084
1084:
  store i64 2, ptr %12, align 8
  br label %1085
1085:
  %1086 = icmp eq i64 %1081, 258
  br i1 %1086, label %963, label %1087
1087:
  %1088 = load i64, ptr %12, align 8
  %1089 = icmp eq i64 %1088, 0
  br i1 %1089, label %1090, label %981
1090:
  %1091 = add i64 %7, 80
  %1092 = inttoptr i64 %1091 to ptr
  %1093 = load i64, ptr %1092, align 8
  %1094 = icmp eq i64 %1093, 0
  br i1 %1094, label %981, label %1095
1095:
  %1096 = load i64, ptr %465, align 8
  %1097 = add i64 %1096, 160
  %1098 = inttoptr i64 %1097 to ptr
  %1099 = load i64, ptr %1098, align 8
  %1100 = load i64, ptr %924, align 8
  %1101 = add nsw i64 %1100, -1
  %1102 = inttoptr i64 %1093 to ptr
  %1103 = tail call i64 %1102(i64 %1099, i64 %1101, i64 34)
  br label %963
1104:
  %1105 = add i64 %0, 88
  %1106 = inttoptr i64 %1105 to ptr
  %1107 = load i64, ptr %1106, align 8
  %1108 = inttoptr i64 %1107 to ptr
  %1109 = tail call i64 %1108(i64 %0, i64 %998)
  %1110 = and i64 %1109, -257
  %1111 = icmp eq i64 %1110, 2
  br i1 %1111, label %1113, label %1112
1112:
  store i64 2, ptr %12, align 8
  br label %1113
1113:
  %1114 = icmp eq i64 %1109, 258
  br i1 %1114, label %1134, label %1115
1115:
  %1116 = load i64, ptr %12, align 8
  %1117 = icmp eq i64 %1116, 0
  br i1 %1117, label %1118, label %1000
1118:
  %1119 = add i64 %7, 80
  %1120 = inttoptr i64 %1119 to ptr
  %1121 = load i64, ptr %1120, align 8
  %1122 = icmp eq i64 %1121, 0
  br i1 %1122, label %1000, label %1123
1123:
  %1124 = load i64, ptr %465, align 8
  %1125 = add i64 %1124, 160
  %1126 = inttoptr i64 %1125 to ptr
  %1127 = load i64, ptr %1126, align 8
  %1128 = add i64 %0, 240
  %1129 = inttoptr i64 %1128 to ptr
  %1130 = load i64, ptr %1129, align 8
  %1131 = add nsw i64 %1130, -1
  %1132 = inttoptr i64 %1121 to ptr
  %1133 = tail call i64 %1132(i64 %1127, i64 %1131, i64 36)
  br label %1134
1134:
  ret i64 0
}
declare ptr @llvm.frameaddress.p0(i32 immarg)
define i64 @explore(ptr %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = getelementptr i8, ptr %0, i64 360
  %6 = load i64, ptr %5, align 8
  %7 = icmp sgt i64 %6, 0
  br i1 %7, label %8, label %551
8:
  %9 = add i64 %3, 144
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = icmp eq i64 %11, 0
  br i1 %12, label %13, label %551
13:
  %14 = getelementptr i8, ptr %0, i64 112
  %15 = getelementptr i8, ptr %0, i64 224
  %16 = getelementptr i8, ptr %0, i64 120
  %17 = add i64 %3, 112
  %18 = inttoptr i64 %17 to ptr
  %19 = add i64 %2, 240
  %20 = inttoptr i64 %19 to ptr
  %21 = add i64 %3, 64
  %22 = inttoptr i64 %21 to ptr
  %23 = add i64 %3, 104
  %24 = inttoptr i64 %23 to ptr
  %25 = add i64 %3, 120
  %26 = inttoptr i64 %25 to ptr
  %27 = add i64 %3, 96
  %28 = inttoptr i64 %27 to ptr
  %29 = add i64 %3, 32
  %30 = add i64 %2, 512
  %31 = inttoptr i64 %30 to ptr
  %32 = getelementptr i8, ptr %0, i64 160
  %33 = getelementptr i8, ptr %0, i64 216
  %34 = add i64 %2, 32
  %35 = inttoptr i64 %34 to ptr
  %36 = add i64 %2, 200
  %37 = inttoptr i64 %36 to ptr
  %38 = add i64 %2, 208
  %39 = inttoptr i64 %38 to ptr
  %40 = add i64 %2, 216
  %41 = inttoptr i64 %40 to ptr
  %42 = add i64 %2, 40
  %43 = inttoptr i64 %42 to ptr
  %44 = add i64 %2, 112
  %45 = inttoptr i64 %44 to ptr
  %46 = add i64 %2, 48
  %47 = inttoptr i64 %46 to ptr
  %48 = add i64 %2, 128
  %49 = inttoptr i64 %48 to ptr
  %50 = add i64 %2, 176
  %51 = inttoptr i64 %50 to ptr
  %52 = add i64 %2, 56
  %53 = inttoptr i64 %52 to ptr
  %54 = add i64 %2, 64
  %55 = inttoptr i64 %54 to ptr
  %56 = add i64 %2, 184
  %57 = inttoptr i64 %56 to ptr
  %58 = add i64 %2, 72
  %59 = inttoptr i64 %58 to ptr
  %60 = add i64 %2, 80
  %61 = inttoptr i64 %60 to ptr
  %62 = add i64 %2, 232
  %63 = inttoptr i64 %62 to ptr
  %64 = add i64 %2, 248
  %65 = inttoptr i64 %64 to ptr
  %66 = add i64 %2, 256
  %67 = inttoptr i64 %66 to ptr
  %68 = add i64 %2, 264
  %69 = inttoptr i64 %68 to ptr
  %70 = add i64 %2, 272
  %71 = inttoptr i64 %70 to ptr
  %72 = add i64 %2, 88
  %73 = inttoptr i64 %72 to ptr
  %74 = getelementptr i8, ptr %0, i64 384
  %75 = add i64 %3, 24
  %76 = inttoptr i64 %75 to ptr
  %77 = getelementptr i8, ptr %0, i64 352
  %78 = getelementptr i8, ptr %0, i64 328
  %79 = getelementptr i8, ptr %0, i64 376
  %80 = getelementptr i8, ptr %0, i64 320
  %81 = add i64 %3, 136
  %82 = inttoptr i64 %81 to ptr
  %83 = add i64 %3, 128
  %84 = inttoptr i64 %83 to ptr
  %85 = getelementptr i8, ptr %0, i64 48
  %86 = add i64 %3, 88
  %87 = inttoptr i64 %86 to ptr
  %88 = getelementptr i8, ptr %0, i64 88
  %89 = add i64 %3, 72
  %90 = inttoptr i64 %89 to ptr
  %91 = getelementptr i8, ptr %0, i64 176
  %92 = getelementptr i8, ptr %0, i64 168
  %93 = getelementptr i8, ptr %0, i64 184
  br label %94
94:
  %95 = load i64, ptr %14, align 8
  %96 = load i64, ptr %15, align 8
  %97 = add nsw i64 %96, %95
  %98 = load i64, ptr %16, align 8
  %99 = icmp sgt i64 %97, %98
  br i1 %99, label %551, label %100
100:
  store i64 %95, ptr %18, align 8
  store i64 0, ptr %20, align 8
  %101 = load i64, ptr %22, align 8
  %102 = add i64 %101, 112
  %103 = inttoptr i64 %102 to ptr
  %104 = load i64, ptr %103, align 8
  %105 = add i64 %101, 176
  %106 = inttoptr i64 %105 to ptr
  %107 = load i64, ptr %106, align 8
  %108 = add nsw i64 %107, 1
  %109 = load i64, ptr %18, align 8
  %110 = icmp sgt i64 %104, %109
  %111 = zext i1 %110 to i64
  %112 = add nsw i64 %108, %111
  %113 = load i64, ptr %24, align 8
  %114 = load i64, ptr %26, align 8
  %115 = tail call i64 @llvm.smax.i64(i64 %114, i64 %112)
  %116 = load i64, ptr %28, align 8
  %117 = sub nsw i64 %104, %116
  br label %120
118:
  %119 = icmp eq i64 %122, 4
  br i1 %119, label %385, label %120
120:
  %121 = phi i64 [ 0, %100 ], [ %122, %118 ]
  %122 = add nuw nsw i64 %121, 1
  switch i64 %121, label %384 [
    i64 0, label %123
    i64 3, label %134
    i64 1, label %132
    i64 2, label %133
  ]
123:
  %124 = phi i64 [ %115, %134 ], [ %104, %132 ], [ %117, %133 ], [ %113, %120 ]
  %125 = shl nuw nsw i64 %121, 3
  %126 = add i64 %125, %3
  %127 = inttoptr i64 %126 to ptr
  store i64 %124, ptr %127, align 8
  %128 = add i64 %125, %29
  %129 = inttoptr i64 %128 to ptr
  %130 = load i64, ptr %129, align 8
  %131 = icmp eq i64 %130, 0
  br i1 %131, label %118, label %135
132:
  br label %123
133:
  br label %123
134:
  br label %123
135:
  %136 = shl i64 %124, 1
  %137 = and i64 %136, 4294967294
  %138 = or disjoint i64 %137, 1
  %139 = load i64, ptr %31, align 8
  %140 = icmp slt i64 %124, 1073741824
  %141 = select i1 %140, i64 %138, i64 0
  %142 = shl i64 %130, 3
  %143 = add i64 %139, %142
  %144 = inttoptr i64 %143 to ptr
  store i64 %141, ptr %144, align 8
  br label %118
145:
  store i64 7, ptr %10, align 8
  br label %146
146:
  %147 = load i64, ptr %74, align 8
  %148 = inttoptr i64 %147 to ptr
  %149 = load i64, ptr %148, align 8
  %150 = icmp eq i64 %149, 0
  br i1 %150, label %151, label %551
151:
  %152 = load i64, ptr %63, align 8
  %153 = load i64, ptr %15, align 8
  %154 = icmp sgt i64 %152, %153
  br i1 %154, label %551, label %155
155:
  %156 = load i64, ptr %20, align 8
  %157 = load i64, ptr %71, align 8
  %158 = load i64, ptr %22, align 8
  %159 = add i64 %158, 112
  %160 = inttoptr i64 %159 to ptr
  %161 = load i64, ptr %160, align 8
  %162 = add i64 %158, 176
  %163 = inttoptr i64 %162 to ptr
  %164 = load i64, ptr %163, align 8
  %165 = add nsw i64 %164, 1
  %166 = load i64, ptr %18, align 8
  %167 = icmp sgt i64 %161, %166
  %168 = zext i1 %167 to i64
  %169 = add nsw i64 %165, %168
  %170 = load i64, ptr %24, align 8
  %171 = add nsw i64 %170, %156
  %172 = load i64, ptr %26, align 8
  %173 = tail call i64 @llvm.smax.i64(i64 %172, i64 %169)
  %174 = load i64, ptr %28, align 8
  %175 = sub nsw i64 %161, %174
  br label %178
176:
  %177 = icmp eq i64 %180, 4
  br i1 %177, label %290, label %178
178:
  %179 = phi i64 [ 0, %155 ], [ %180, %176 ]
  %180 = add nuw nsw i64 %179, 1
  switch i64 %179, label %546 [
    i64 0, label %181
    i64 3, label %192
    i64 1, label %190
    i64 2, label %191
  ]
181:
  %182 = phi i64 [ %173, %192 ], [ %161, %190 ], [ %175, %191 ], [ %171, %178 ]
  %183 = shl nuw nsw i64 %179, 3
  %184 = add i64 %183, %3
  %185 = inttoptr i64 %184 to ptr
  store i64 %182, ptr %185, align 8
  %186 = add i64 %183, %29
  %187 = inttoptr i64 %186 to ptr
  %188 = load i64, ptr %187, align 8
  %189 = icmp eq i64 %188, 0
  br i1 %189, label %176, label %193
190:
  br label %181
191:
  br label %181
192:
  br label %181
193:
  %194 = shl i64 %182, 1
  %195 = and i64 %194, 4294967294
  %196 = or disjoint i64 %195, 1
  %197 = load i64, ptr %31, align 8
  %198 = icmp slt i64 %182, 1073741824
  %199 = select i1 %198, i64 %196, i64 0
  %200 = shl i64 %188, 3
  %201 = add i64 %197, %200
  %202 = inttoptr i64 %201 to ptr
  store i64 %199, ptr %202, align 8
  br label %176
203:
  %204 = load i64, ptr %77, align 8
  %205 = add nsw i64 %204, %156
  store i64 %205, ptr %77, align 8
  %206 = load i64, ptr %78, align 8
  %207 = load i64, ptr %65, align 8
  %208 = inttoptr i64 %206 to ptr
  %209 = load i64, ptr %208, align 8
  %210 = add nsw i64 %209, %207
  store i64 %210, ptr %208, align 8
  %211 = load i64, ptr %79, align 8
  %212 = icmp slt i64 %211, 1
  br i1 %212, label %213, label %306
213:
  %214 = load i64, ptr %37, align 8
  %215 = load i64, ptr %82, align 8
  %216 = icmp eq i64 %215, 0
  br i1 %216, label %266, label %217
217:
  %218 = load i64, ptr %32, align 8
  %219 = load i64, ptr %84, align 8
  %220 = load i64, ptr %22, align 8
  %221 = add i64 %220, 160
  %222 = inttoptr i64 %221 to ptr
  %223 = load i64, ptr %222, align 8
  %224 = trunc i64 %223 to i32
  %225 = inttoptr i64 %219 to ptr
  store i32 %224, ptr %225, align 4
  %226 = trunc i64 %218 to i32
  %227 = add i64 %219, 4
  %228 = inttoptr i64 %227 to ptr
  store i32 %226, ptr %228, align 4
  %229 = add nsw i64 %219, 8
  %230 = add nsw i64 %215, -1
  %231 = icmp sgt i64 %215, 4
  br i1 %231, label %232, label %243
232:
  %233 = phi i64 [ %240, %232 ], [ 0, %217 ]
  %234 = shl nsw i64 %233, 3
  %235 = add nsw i64 %234, %214
  %236 = add nsw i64 %234, %229
  %237 = inttoptr i64 %235 to ptr
  %238 = load <4 x i64>, ptr %237, align 8
  %239 = inttoptr i64 %236 to ptr
  store <4 x i64> %238, ptr %239, align 8
  %240 = add nuw nsw i64 %233, 4
  %241 = add nuw nsw i64 %233, 8
  %242 = icmp slt i64 %241, %215
  br i1 %242, label %232, label %243
243:
  %244 = phi i64 [ 0, %217 ], [ %240, %232 ]
  %245 = and i64 %230, 2
  %246 = icmp eq i64 %245, 0
  br i1 %246, label %255, label %247
247:
  %248 = shl nsw i64 %244, 3
  %249 = add nsw i64 %248, %214
  %250 = add nsw i64 %248, %229
  %251 = inttoptr i64 %249 to ptr
  %252 = load <2 x i64>, ptr %251, align 8
  %253 = inttoptr i64 %250 to ptr
  store <2 x i64> %252, ptr %253, align 8
  %254 = add nsw i64 %244, 2
  br label %255
255:
  %256 = phi i64 [ %254, %247 ], [ %244, %243 ]
  %257 = and i64 %230, 1
  %258 = icmp eq i64 %257, 0
  br i1 %258, label %266, label %259
259:
  %260 = shl i64 %256, 3
  %261 = add i64 %260, %214
  %262 = inttoptr i64 %261 to ptr
  %263 = load i64, ptr %262, align 8
  %264 = add i64 %260, %229
  %265 = inttoptr i64 %264 to ptr
  store i64 %263, ptr %265, align 8
  br label %266
266:
  %267 = load i64, ptr %82, align 8
  %268 = shl nsw i64 %267, 3
  %269 = load i64, ptr %63, align 8
  %270 = add nsw i64 %269, 1
  %271 = mul nsw i64 %268, %270
  %272 = load i64, ptr %84, align 8
  %273 = add nsw i64 %271, %272
  store i64 %273, ptr %84, align 8
  %274 = icmp eq i64 %156, 0
  br i1 %274, label %275, label %279
275:
  %276 = load i64, ptr %85, align 8
  %277 = icmp eq i64 %276, 0
  %278 = select i1 %277, i64 0, i64 8
  br label %279
279:
  %280 = phi i64 [ %278, %275 ], [ 0, %266 ]
  %281 = icmp eq i64 %303, 0
  br i1 %281, label %282, label %377
282:
  %283 = load i64, ptr %87, align 8
  %284 = shl nsw i64 %283, 1
  %285 = icmp eq i64 %283, 0
  %286 = select i1 %285, i64 %280, i64 %284
  br label %287
287:
  %288 = phi i64 [ %303, %290 ], [ %286, %282 ]
  %289 = icmp eq i64 %288, 0
  br i1 %289, label %547, label %377
290:
  %291 = load i64, ptr %76, align 8
  store i64 %291, ptr %26, align 8
  %292 = inttoptr i64 %157 to ptr
  %293 = load i64, ptr %292, align 8
  %294 = load i64, ptr %32, align 8
  %295 = icmp slt i64 %294, 0
  %296 = select i1 %295, i64 0, i64 %293
  %297 = load i64, ptr %24, align 8
  %298 = add i64 %297, %156
  %299 = add i64 %298, %296
  store i64 %299, ptr %24, align 8
  %300 = load i64, ptr %5, align 8
  %301 = xor i64 %156, -1
  %302 = add i64 %300, %301
  store i64 %302, ptr %5, align 8
  %303 = load i64, ptr %10, align 8
  %304 = load i64, ptr %32, align 8
  %305 = icmp sgt i64 %304, -1
  br i1 %305, label %203, label %287
306:
  %307 = phi i64 [ %308, %306 ], [ 0, %203 ]
  %308 = add nuw nsw i64 %307, 1
  %309 = shl i64 %307, 3
  %310 = load i64, ptr %80, align 8
  %311 = add i64 %309, %157
  %312 = inttoptr i64 %311 to ptr
  %313 = load i64, ptr %312, align 8
  %314 = add i64 %310, %309
  %315 = inttoptr i64 %314 to ptr
  %316 = load i64, ptr %315, align 8
  %317 = add nsw i64 %316, %313
  store i64 %317, ptr %315, align 8
  %318 = icmp eq i64 %211, %308
  br i1 %318, label %213, label %306
319:
  %320 = load i64, ptr %32, align 8
  %321 = load i64, ptr %88, align 8
  %322 = load i64, ptr %90, align 8
  %323 = icmp eq i64 %322, 0
  br i1 %323, label %324, label %331
324:
  %325 = add nsw i64 %320, 1
  %326 = load i64, ptr %92, align 8
  %327 = icmp eq i64 %325, %326
  %328 = load i64, ptr %91, align 8
  br i1 %327, label %329, label %372
329:
  store i64 %548, ptr %92, align 8
  %330 = add nsw i64 %328, 1
  store i64 %330, ptr %91, align 8
  br label %372
331:
  %332 = load i64, ptr %18, align 8
  %333 = icmp sgt i64 %548, %332
  br i1 %333, label %334, label %338
334:
  %335 = add nsw i64 %548, -1
  %336 = load i64, ptr %91, align 8
  %337 = add nsw i64 %336, 1
  store i64 %337, ptr %91, align 8
  br label %372
338:
  %339 = shl i64 %320, 2
  %340 = add i64 %339, -4
  %341 = add i64 %340, %321
  %342 = inttoptr i64 %341 to ptr
  %343 = load i32, ptr %342, align 4
  %344 = add i64 %321, %339
  %345 = inttoptr i64 %344 to ptr
  %346 = load i32, ptr %345, align 4
  %347 = icmp eq i32 %343, %346
  %348 = load i64, ptr %91, align 8
  br i1 %347, label %368, label %349
349:
  %350 = add i64 %321, -4
  br label %351
351:
  %352 = phi i64 [ %359, %351 ], [ %348, %349 ]
  %353 = phi i64 [ %358, %351 ], [ %320, %349 ]
  %354 = shl i64 %353, 2
  %355 = add i64 %354, %321
  %356 = inttoptr i64 %355 to ptr
  %357 = load i32, ptr %356, align 4
  %358 = zext i32 %357 to i64
  %359 = add nsw i64 %352, -1
  store i64 %359, ptr %91, align 8
  %360 = shl nuw nsw i64 %358, 2
  %361 = add i64 %350, %360
  %362 = inttoptr i64 %361 to ptr
  %363 = load i32, ptr %362, align 4
  %364 = add i64 %360, %321
  %365 = inttoptr i64 %364 to ptr
  %366 = load i32, ptr %365, align 4
  %367 = icmp eq i32 %363, %366
  br i1 %367, label %368, label %351
368:
  %369 = phi i64 [ %348, %338 ], [ %359, %351 ]
  %370 = phi i64 [ %320, %338 ], [ %358, %351 ]
  %371 = add nsw i64 %370, -1
  br label %372
372:
  %373 = phi i64 [ %337, %334 ], [ %369, %368 ], [ %330, %329 ], [ %328, %324 ]
  %374 = phi i64 [ %335, %334 ], [ %371, %368 ], [ %325, %329 ], [ %325, %324 ]
  store i64 %374, ptr %32, align 8
  %375 = load i64, ptr %93, align 8
  %376 = icmp sgt i64 %373, %375
  br i1 %376, label %377, label %379
377:
  %378 = phi i64 [ 3, %372 ], [ 1, %547 ], [ %288, %287 ], [ %303, %279 ]
  store i64 %378, ptr %10, align 8
  br label %551
379:
  %380 = load i64, ptr %28, align 8
  %381 = add nsw i64 %380, 1
  store i64 %381, ptr %28, align 8
  store i64 0, ptr %10, align 8
  %382 = load i64, ptr %5, align 8
  %383 = icmp sgt i64 %382, 0
  br i1 %383, label %94, label %551
384:
  unreachable
385:
  %386 = load i64, ptr %22, align 8
  %387 = add i64 %386, 64
  %388 = inttoptr i64 %387 to ptr
  %389 = load i64, ptr %388, align 8
  %390 = inttoptr i64 %386 to ptr
  %391 = load i64, ptr %390, align 8
  %392 = shl nsw i64 %391, 3
  %393 = load i64, ptr %32, align 8
  %394 = mul nsw i64 %392, %393
  %395 = add nsw i64 %394, %389
  %396 = icmp slt i64 %393, 0
  %397 = load i64, ptr %33, align 8
  %398 = load i64, ptr %15, align 8
  %399 = load i64, ptr %35, align 8
  %400 = icmp eq i64 %395, 0
  %401 = select i1 %396, i1 true, i1 %400
  br i1 %401, label %408, label %402
402:
  %403 = add i64 %399, 336
  %404 = inttoptr i64 %403 to ptr
  %405 = load i64, ptr %404, align 8
  %406 = shl nsw i64 %405, 3
  %407 = add nsw i64 %406, %395
  br label %408
408:
  %409 = phi i64 [ %407, %402 ], [ 0, %385 ]
  store i64 %409, ptr %37, align 8
  store i64 %397, ptr %39, align 8
  store i64 %398, ptr %41, align 8
  store i64 0, ptr %43, align 8
  %410 = load i64, ptr %45, align 8
  store i64 %410, ptr %47, align 8
  %411 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %412 = ptrtoint ptr %411 to i64
  %413 = load i64, ptr %35, align 8
  %414 = add i64 %413, 168
  %415 = inttoptr i64 %414 to ptr
  %416 = load i64, ptr %415, align 8
  %417 = sub nsw i64 %412, %416
  store i64 %417, ptr %49, align 8
  %418 = load i64, ptr %35, align 8
  %419 = load i64, ptr %37, align 8
  %420 = load i64, ptr %51, align 8
  %421 = icmp eq i64 %419, 0
  br i1 %421, label %422, label %428
422:
  %423 = load i64, ptr %57, align 8
  store i64 %420, ptr %53, align 8
  store i64 %423, ptr %55, align 8
  %424 = add i64 %418, 344
  %425 = inttoptr i64 %424 to ptr
  %426 = load i64, ptr %425, align 8
  %427 = icmp eq i64 %426, 0
  br i1 %427, label %452, label %433
428:
  store i64 %419, ptr %53, align 8
  store i64 %420, ptr %55, align 8
  %429 = add i64 %418, 344
  %430 = inttoptr i64 %429 to ptr
  %431 = load i64, ptr %430, align 8
  %432 = icmp eq i64 %431, 0
  br i1 %432, label %452, label %438
433:
  %434 = add i64 %418, 320
  %435 = inttoptr i64 %434 to ptr
  %436 = load i64, ptr %435, align 8
  %437 = shl i64 %436, 2
  br label %447
438:
  %439 = add i64 %418, 320
  %440 = inttoptr i64 %439 to ptr
  %441 = load i64, ptr %440, align 8
  %442 = shl i64 %441, 2
  %443 = add i64 %442, %419
  %444 = inttoptr i64 %443 to ptr
  %445 = load i32, ptr %444, align 4
  %446 = add i32 %445, 2
  br label %447
447:
  %448 = phi i64 [ %437, %433 ], [ %442, %438 ]
  %449 = phi i32 [ 3, %433 ], [ %446, %438 ]
  %450 = add i64 %448, %420
  %451 = inttoptr i64 %450 to ptr
  store i32 %449, ptr %451, align 4
  br label %452
452:
  store i64 1, ptr %59, align 8
  store i64 0, ptr %61, align 8
  store i64 0, ptr %63, align 8
  store i64 0, ptr %20, align 8
  store i64 0, ptr %65, align 8
  store i64 0, ptr %67, align 8
  store i64 0, ptr %69, align 8
  %453 = add i64 %418, 400
  %454 = inttoptr i64 %453 to ptr
  %455 = load i64, ptr %454, align 8
  %456 = icmp slt i64 %455, 1
  br i1 %456, label %524, label %457
457:
  %458 = phi i64 [ %459, %457 ], [ 0, %452 ]
  %459 = add nuw nsw i64 %458, 1
  %460 = shl i64 %458, 3
  %461 = load i64, ptr %71, align 8
  %462 = add i64 %461, %460
  %463 = inttoptr i64 %462 to ptr
  store i64 0, ptr %463, align 8
  %464 = icmp eq i64 %459, %455
  br i1 %464, label %524, label %457
465:
  %466 = add i64 %399, 64
  %467 = inttoptr i64 %466 to ptr
  %468 = load i64, ptr %467, align 8
  %469 = icmp eq i64 %468, 0
  br i1 %469, label %470, label %145
470:
  store i64 0, ptr %43, align 8
  %471 = load i64, ptr %45, align 8
  store i64 %471, ptr %47, align 8
  %472 = load i64, ptr %35, align 8
  %473 = add i64 %472, 168
  %474 = inttoptr i64 %473 to ptr
  %475 = load i64, ptr %474, align 8
  %476 = sub nsw i64 %412, %475
  store i64 %476, ptr %49, align 8
  %477 = load i64, ptr %35, align 8
  %478 = load i64, ptr %37, align 8
  %479 = load i64, ptr %51, align 8
  %480 = icmp eq i64 %478, 0
  br i1 %480, label %481, label %487
481:
  %482 = load i64, ptr %57, align 8
  store i64 %479, ptr %53, align 8
  store i64 %482, ptr %55, align 8
  %483 = add i64 %477, 344
  %484 = inttoptr i64 %483 to ptr
  %485 = load i64, ptr %484, align 8
  %486 = icmp eq i64 %485, 0
  br i1 %486, label %511, label %492
487:
  store i64 %478, ptr %53, align 8
  store i64 %479, ptr %55, align 8
  %488 = add i64 %477, 344
  %489 = inttoptr i64 %488 to ptr
  %490 = load i64, ptr %489, align 8
  %491 = icmp eq i64 %490, 0
  br i1 %491, label %511, label %497
492:
  %493 = add i64 %477, 320
  %494 = inttoptr i64 %493 to ptr
  %495 = load i64, ptr %494, align 8
  %496 = shl i64 %495, 2
  br label %506
497:
  %498 = add i64 %477, 320
  %499 = inttoptr i64 %498 to ptr
  %500 = load i64, ptr %499, align 8
  %501 = shl i64 %500, 2
  %502 = add i64 %501, %478
  %503 = inttoptr i64 %502 to ptr
  %504 = load i32, ptr %503, align 4
  %505 = add i32 %504, 2
  br label %506
506:
  %507 = phi i64 [ %496, %492 ], [ %501, %497 ]
  %508 = phi i32 [ 3, %492 ], [ %505, %497 ]
  %509 = add i64 %507, %479
  %510 = inttoptr i64 %509 to ptr
  store i32 %508, ptr %510, align 4
  br label %511
511:
  store i64 1, ptr %59, align 8
  store i64 0, ptr %61, align 8
  store i64 0, ptr %63, align 8
  store i64 0, ptr %20, align 8
  store i64 0, ptr %65, align 8
  store i64 0, ptr %67, align 8
  store i64 0, ptr %69, align 8
  %512 = add i64 %477, 400
  %513 = inttoptr i64 %512 to ptr
  %514 = load i64, ptr %513, align 8
  %515 = icmp slt i64 %514, 1
  br i1 %515, label %537, label %516
516:
  %517 = phi i64 [ %518, %516 ], [ 0, %511 ]
  %518 = add nuw nsw i64 %517, 1
  %519 = shl i64 %517, 3
  %520 = load i64, ptr %71, align 8
  %521 = add i64 %520, %519
  %522 = inttoptr i64 %521 to ptr
  store i64 0, ptr %522, align 8
  %523 = icmp eq i64 %518, %514
  br i1 %523, label %537, label %516
524:
  %525 = select i1 %401, i64 256, i64 264
  %526 = add i64 %525, %399
  %527 = inttoptr i64 %526 to ptr
  %528 = load i64, ptr %527, align 8
  %529 = load i64, ptr %73, align 8
  %530 = inttoptr i64 %529 to ptr
  %531 = tail call i64 %530(i64 %2, i64 %528)
  %532 = load i64, ptr %43, align 8
  %533 = icmp ne i64 %532, 0
  %534 = and i64 %532, 4
  %535 = icmp eq i64 %534, 0
  %536 = and i1 %533, %535
  br i1 %536, label %465, label %146
537:
  store i64 2, ptr %43, align 8
  %538 = add i64 %399, 248
  %539 = inttoptr i64 %538 to ptr
  %540 = load i64, ptr %539, align 8
  %541 = inttoptr i64 %540 to ptr
  %542 = tail call i64 %541(i64 %2)
  %543 = load i64, ptr %43, align 8
  %544 = and i64 %543, 3
  %545 = icmp eq i64 %544, 0
  br i1 %545, label %146, label %145
546:
  unreachable
547:
  %548 = load i64, ptr %14, align 8
  %549 = load i64, ptr %28, align 8
  %550 = icmp eq i64 %548, %549
  br i1 %550, label %377, label %319
551:
  %552 = phi i64 [ 1, %4 ], [ 1, %377 ], [ 1, %8 ], [ 1, %379 ], [ 1, %146 ], [ 3, %94 ], [ 4, %151 ]
  ret i64 %552
}
define noundef i64 @measure_depths(ptr readonly %0, i64 %1, ptr %2, i64 %3) nounwind {
  %5 = icmp slt i64 %1, 1
  br i1 %5, label %21, label %15
6:
  %7 = zext i32 %19 to i64
  %8 = getelementptr i32, ptr %2, i64 %7
  %9 = load i32, ptr %8, align 4
  %10 = add i32 %9, 1
  br label %11
11:
  %12 = phi i32 [ %10, %6 ], [ 0, %15 ]
  %13 = getelementptr i32, ptr %2, i64 %16
  store i32 %12, ptr %13, align 4
  %14 = icmp eq i64 %1, %17
  br i1 %14, label %21, label %15
15:
  %16 = phi i64 [ %17, %11 ], [ 0, %4 ]
  %17 = add nuw nsw i64 %16, 1
  %18 = getelementptr i32, ptr %0, i64 %16
  %19 = load i32, ptr %18, align 4
  %20 = icmp eq i32 %19, -1
  br i1 %20, label %11, label %6
21:
  ret i64 0
}
declare i64 @llvm.smax.i64(i64, i64)
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
