; made from 709d07ddbccd6d1150c625b21c51b77380bb1821174c029c94fb43e3a41e3f45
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
  %12 = add i64 %5, 120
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
  %24 = add i64 %5, 432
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
  %45 = add i64 %0, 232
  %46 = inttoptr i64 %45 to ptr
  store i64 0, ptr %46, align 8
  %47 = load i64, ptr %4, align 8
  %48 = add i64 %47, 120
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = add i64 %47, 184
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
  %8 = add i64 %0, 224
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = add i64 %0, 40
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = icmp eq i64 %13, 0
  br i1 %14, label %15, label %387
15:
  %16 = add i64 %0, 32
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = add i64 %0, 192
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
  %31 = add i64 %0, 264
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = add i64 %0, 232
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
  %46 = icmp ne i64 %21, 0
  %47 = select i1 %46, i64 %21, i64 %24
  %48 = load i64, ptr %17, align 8
  %49 = add i64 %48, 336
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %48, 328
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = load i64, ptr %9, align 8
  %56 = add i64 %0, 200
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = add nsw i64 %54, %51
  %60 = mul nsw i64 %55, %59
  %61 = add nsw i64 %60, %51
  %62 = shl nsw i64 %61, 3
  %63 = add nsw i64 %62, %58
  %64 = add i64 %0, 208
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = icmp slt i64 %55, %66
  %68 = select i1 %67, i64 %63, i64 %24
  %69 = tail call i64 @llvm.smax.i64(i64 %54, i64 0)
  %70 = shl nuw i64 %69, 1
  %71 = icmp sgt i64 %70, 0
  br i1 %71, label %72, label %370
72:
  %73 = phi i64 [ %85, %72 ], [ 0, %15 ]
  %74 = phi i64 [ %75, %72 ], [ 0, %15 ]
  %75 = add nuw nsw i64 %74, 1
  %76 = shl i64 %74, 2
  %77 = add i64 %76, %24
  %78 = inttoptr i64 %77 to ptr
  %79 = load i32, ptr %78, align 4
  %80 = add i64 %76, %47
  %81 = inttoptr i64 %80 to ptr
  %82 = load i32, ptr %81, align 4
  %83 = xor i32 %82, %79
  %84 = zext i32 %83 to i64
  %85 = or i64 %73, %84
  %86 = add i64 %76, %68
  %87 = inttoptr i64 %86 to ptr
  store i32 %79, ptr %87, align 4
  %88 = icmp eq i64 %75, %70
  br i1 %88, label %368, label %72
89:
  %90 = add i64 %18, 408
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = icmp eq i64 %92, 0
  br i1 %93, label %124, label %94
94:
  %95 = add i64 %0, 256
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = add i64 %0, 272
  %99 = inttoptr i64 %98 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = or i64 %100, %97
  %102 = add i64 %0, 248
  %103 = inttoptr i64 %102 to ptr
  %104 = load i64, ptr %103, align 8
  %105 = or i64 %101, %104
  %106 = icmp eq i64 %105, 0
  br i1 %106, label %107, label %387
107:
  store i64 1, ptr %96, align 8
  %108 = add i64 %18, 288
  %109 = inttoptr i64 %108 to ptr
  %110 = load i64, ptr %109, align 8
  %111 = icmp eq i64 %110, 0
  br i1 %111, label %387, label %112
112:
  %113 = add i64 %0, 88
  %114 = inttoptr i64 %113 to ptr
  %115 = load i64, ptr %114, align 8
  %116 = inttoptr i64 %115 to ptr
  %117 = tail call i64 %116(i64 %0, i64 %110)
  %118 = and i64 %117, -257
  %119 = icmp eq i64 %118, 2
  br i1 %119, label %387, label %120
120:
  %121 = load i64, ptr %12, align 8
  %122 = icmp eq i64 %121, 8
  br i1 %122, label %387, label %123
123:
  store i64 2, ptr %12, align 8
  br label %387
124:
  %125 = add i64 %0, 56
  %126 = inttoptr i64 %125 to ptr
  store i64 %24, ptr %126, align 8
  %127 = add i64 %0, 64
  %128 = inttoptr i64 %127 to ptr
  store i64 %27, ptr %128, align 8
  %129 = add i64 %18, 296
  %130 = inttoptr i64 %129 to ptr
  %131 = load i64, ptr %130, align 8
  %132 = icmp eq i64 %131, 0
  br i1 %132, label %147, label %133
133:
  %134 = add i64 %0, 88
  %135 = inttoptr i64 %134 to ptr
  %136 = load i64, ptr %135, align 8
  %137 = inttoptr i64 %136 to ptr
  %138 = tail call i64 %137(i64 %0, i64 %131)
  %139 = and i64 %138, -257
  %140 = icmp eq i64 %139, 2
  br i1 %140, label %145, label %141
141:
  %142 = load i64, ptr %12, align 8
  %143 = icmp eq i64 %142, 8
  br i1 %143, label %145, label %144
144:
  store i64 2, ptr %12, align 8
  br label %145
145:
  %146 = icmp ne i64 %138, 258
  br label %147
147:
  %148 = phi i1 [ %146, %145 ], [ false, %124 ]
  %149 = xor i1 %46, true
  %150 = or i1 %148, %149
  br i1 %150, label %156, label %151
151:
  store i64 %21, ptr %126, align 8
  store i64 %24, ptr %128, align 8
  %152 = add i64 %18, 304
  %153 = inttoptr i64 %152 to ptr
  %154 = load i64, ptr %153, align 8
  %155 = icmp eq i64 %154, 0
  br i1 %155, label %158, label %373
156:
  %157 = or i1 %46, %148
  br i1 %157, label %289, label %158
158:
  %159 = load i64, ptr %17, align 8
  %160 = load i64, ptr %9, align 8
  %161 = add nsw i64 %160, 1
  store i64 %161, ptr %9, align 8
  %162 = load i64, ptr %65, align 8
  %163 = icmp slt i64 %160, %162
  br i1 %163, label %164, label %294
164:
  %165 = add i64 %159, 336
  %166 = inttoptr i64 %165 to ptr
  %167 = load i64, ptr %166, align 8
  %168 = add i64 %159, 328
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = load i64, ptr %57, align 8
  %172 = shl i64 %160, 3
  %173 = add nsw i64 %170, %167
  %174 = mul nsw i64 %173, %172
  %175 = add nsw i64 %174, %171
  %176 = add i64 %0, 216
  %177 = inttoptr i64 %176 to ptr
  %178 = load i64, ptr %177, align 8
  %179 = icmp eq i64 %178, 0
  br i1 %179, label %184, label %180
180:
  %181 = load i64, ptr %39, align 8
  %182 = add i64 %178, %172
  %183 = inttoptr i64 %182 to ptr
  store i64 %181, ptr %183, align 8
  br label %184
184:
  %185 = icmp eq i64 %167, 0
  br i1 %185, label %294, label %186
186:
  %187 = add i64 %0, 280
  %188 = inttoptr i64 %187 to ptr
  %189 = load i64, ptr %188, align 8
  %190 = icmp eq i64 %189, 0
  br i1 %190, label %191, label %294
191:
  %192 = load i64, ptr %17, align 8
  %193 = add i64 %192, 336
  %194 = inttoptr i64 %193 to ptr
  %195 = load i64, ptr %194, align 8
  %196 = shl i64 %195, 3
  %197 = add i64 %0, 48
  %198 = inttoptr i64 %197 to ptr
  %199 = load i64, ptr %198, align 8
  %200 = add i64 %196, %175
  %201 = add i64 %192, 368
  %202 = inttoptr i64 %201 to ptr
  %203 = add i64 %0, 88
  %204 = inttoptr i64 %203 to ptr
  %205 = load i64, ptr %202, align 8
  %206 = icmp eq i64 %205, 0
  br i1 %206, label %278, label %207
207:
  %208 = add i64 %192, 352
  %209 = inttoptr i64 %208 to ptr
  %210 = add i64 %192, 360
  %211 = inttoptr i64 %210 to ptr
  %212 = add i64 %192, 312
  %213 = inttoptr i64 %212 to ptr
  %214 = add i64 %192, 328
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = add i64 %216, %195
  %218 = shl i64 %217, 3
  %219 = load i64, ptr %213, align 8
  %220 = load i64, ptr %211, align 8
  %221 = or i64 %220, %219
  %222 = load i64, ptr %209, align 8
  %223 = inttoptr i64 %222 to ptr
  %224 = tail call i64 %223(i64 %0, i64 %200, i64 %218, i64 1, i64 %221)
  %225 = load i64, ptr %17, align 8
  %226 = add i64 %225, 336
  %227 = inttoptr i64 %226 to ptr
  %228 = load i64, ptr %227, align 8
  %229 = shl i64 %228, 3
  br label %278
230:
  %231 = add i64 %280, 432
  %232 = inttoptr i64 %231 to ptr
  %233 = load i64, ptr %232, align 8
  %234 = icmp slt i64 %233, 1
  br i1 %234, label %277, label %252
235:
  %236 = load i64, ptr %26, align 8
  store i64 %281, ptr %126, align 8
  store i64 %236, ptr %128, align 8
  %237 = load i64, ptr %198, align 8
  %238 = add i64 %280, 312
  %239 = inttoptr i64 %238 to ptr
  %240 = load i64, ptr %239, align 8
  %241 = load i64, ptr %204, align 8
  %242 = inttoptr i64 %241 to ptr
  %243 = tail call i64 %242(i64 %0, i64 %240)
  %244 = load i64, ptr %12, align 8
  %245 = icmp eq i64 %244, 0
  br i1 %245, label %246, label %277
246:
  %247 = load i64, ptr %198, align 8
  %248 = sub nsw i64 %247, %237
  %249 = freeze i64 %248
  %250 = ashr i64 %249, 2
  %251 = icmp slt i64 %250, 1
  br i1 %251, label %277, label %267
252:
  %253 = phi i64 [ %254, %252 ], [ 0, %230 ]
  %254 = add nuw nsw i64 %253, 1
  %255 = shl i64 %253, 3
  %256 = add i64 %255, %287
  %257 = inttoptr i64 %256 to ptr
  %258 = load i64, ptr %257, align 8
  %259 = shl i64 %258, 2
  %260 = add i64 %259, %281
  %261 = inttoptr i64 %260 to ptr
  %262 = load i32, ptr %261, align 4
  %263 = shl i64 %253, 2
  %264 = add i64 %263, %175
  %265 = inttoptr i64 %264 to ptr
  store i32 %262, ptr %265, align 4
  %266 = icmp eq i64 %233, %254
  br i1 %266, label %277, label %252
267:
  %268 = phi i64 [ %269, %267 ], [ 0, %246 ]
  %269 = add nuw nsw i64 %268, 1
  %270 = shl i64 %268, 2
  %271 = add i64 %270, %237
  %272 = inttoptr i64 %271 to ptr
  %273 = load i32, ptr %272, align 4
  %274 = add i64 %270, %175
  %275 = inttoptr i64 %274 to ptr
  store i32 %273, ptr %275, align 4
  %276 = icmp eq i64 %269, %250
  br i1 %276, label %277, label %267
277:
  store i64 %199, ptr %198, align 8
  br label %294
278:
  %279 = phi i64 [ %229, %207 ], [ %196, %191 ]
  %280 = phi i64 [ %225, %207 ], [ %192, %191 ]
  %281 = phi i64 [ %224, %207 ], [ %200, %191 ]
  %282 = add i64 %175, -8
  %283 = add i64 %282, %279
  %284 = inttoptr i64 %283 to ptr
  store i64 0, ptr %284, align 8
  %285 = add i64 %280, 424
  %286 = inttoptr i64 %285 to ptr
  %287 = load i64, ptr %286, align 8
  %288 = icmp eq i64 %287, 0
  br i1 %288, label %235, label %230
289:
  %290 = add i64 %0, 240
  %291 = inttoptr i64 %290 to ptr
  %292 = load i64, ptr %291, align 8
  %293 = add nsw i64 %292, %30
  store i64 %293, ptr %291, align 8
  br label %294
294:
  %295 = phi i1 [ false, %289 ], [ true, %158 ], [ true, %184 ], [ true, %186 ], [ true, %277 ]
  %296 = add i64 %0, 272
  %297 = inttoptr i64 %296 to ptr
  %298 = load i64, ptr %297, align 8
  %299 = icmp eq i64 %298, 0
  br i1 %299, label %300, label %353
300:
  %301 = add i64 %0, 248
  %302 = inttoptr i64 %301 to ptr
  %303 = load i64, ptr %302, align 8
  %304 = icmp eq i64 %303, 0
  br i1 %304, label %305, label %353
305:
  store i64 %24, ptr %126, align 8
  store i64 %27, ptr %128, align 8
  br i1 %295, label %325, label %306
306:
  %307 = add i64 %18, 272
  %308 = inttoptr i64 %307 to ptr
  %309 = load i64, ptr %308, align 8
  %310 = icmp eq i64 %309, 0
  br i1 %310, label %325, label %311
311:
  %312 = add i64 %0, 88
  %313 = inttoptr i64 %312 to ptr
  %314 = load i64, ptr %313, align 8
  %315 = inttoptr i64 %314 to ptr
  %316 = tail call i64 %315(i64 %0, i64 %309)
  %317 = and i64 %316, -257
  %318 = icmp eq i64 %317, 2
  br i1 %318, label %323, label %319
319:
  %320 = load i64, ptr %12, align 8
  %321 = icmp eq i64 %320, 8
  br i1 %321, label %323, label %322
322:
  store i64 2, ptr %12, align 8
  br label %323
323:
  %324 = icmp eq i64 %316, 258
  br label %325
325:
  %326 = phi i1 [ true, %305 ], [ %324, %323 ], [ true, %306 ]
  br i1 %46, label %327, label %328
327:
  store i64 %21, ptr %126, align 8
  store i64 %24, ptr %128, align 8
  br label %328
328:
  br i1 %326, label %329, label %349
329:
  %330 = select i1 %46, i64 288, i64 280
  %331 = add i64 %330, %18
  %332 = inttoptr i64 %331 to ptr
  %333 = load i64, ptr %332, align 8
  %334 = icmp eq i64 %333, 0
  br i1 %334, label %353, label %335
335:
  %336 = add i64 %0, 88
  %337 = inttoptr i64 %336 to ptr
  %338 = load i64, ptr %337, align 8
  %339 = inttoptr i64 %338 to ptr
  %340 = tail call i64 %339(i64 %0, i64 %333)
  %341 = and i64 %340, -257
  %342 = icmp eq i64 %341, 2
  br i1 %342, label %347, label %343
343:
  %344 = load i64, ptr %12, align 8
  %345 = icmp eq i64 %344, 8
  br i1 %345, label %347, label %346
346:
  store i64 2, ptr %12, align 8
  br label %347
347:
  %348 = icmp eq i64 %340, 258
  br i1 %348, label %353, label %349
349:
  %350 = load i64, ptr %12, align 8
  %351 = icmp eq i64 %350, 0
  br i1 %351, label %352, label %353
352:
  store i64 1, ptr %302, align 8
  br label %353
353:
  br i1 %46, label %354, label %355
354:
  store i64 %21, ptr %126, align 8
  store i64 %24, ptr %128, align 8
  br label %387
355:
  store i64 %24, ptr %126, align 8
  store i64 %27, ptr %128, align 8
  %356 = load i64, ptr %12, align 8
  %357 = icmp eq i64 %356, 0
  br i1 %357, label %358, label %387
358:
  %359 = add i64 %0, 248
  %360 = inttoptr i64 %359 to ptr
  %361 = load i64, ptr %360, align 8
  %362 = icmp eq i64 %361, 0
  br i1 %362, label %363, label %367
363:
  %364 = load i64, ptr %9, align 8
  %365 = load i64, ptr %65, align 8
  %366 = icmp sgt i64 %364, %365
  br i1 %366, label %367, label %387
367:
  store i64 4, ptr %12, align 8
  br label %387
368:
  %369 = icmp eq i64 %85, 0
  br label %370
370:
  %371 = phi i1 [ true, %15 ], [ %369, %368 ]
  %372 = and i1 %46, %371
  br i1 %372, label %89, label %124
373:
  %374 = add i64 %0, 88
  %375 = inttoptr i64 %374 to ptr
  %376 = load i64, ptr %375, align 8
  %377 = inttoptr i64 %376 to ptr
  %378 = tail call i64 %377(i64 %0, i64 %154)
  %379 = and i64 %378, -257
  %380 = icmp eq i64 %379, 2
  br i1 %380, label %385, label %381
381:
  %382 = load i64, ptr %12, align 8
  %383 = icmp eq i64 %382, 8
  br i1 %383, label %385, label %384
384:
  store i64 2, ptr %12, align 8
  br label %385
385:
  %386 = icmp eq i64 %378, 258
  br i1 %386, label %158, label %289
387:
  %388 = load i64, ptr %12, align 8
  %389 = and i64 %388, 2
  %390 = icmp eq i64 %389, 0
  br i1 %390, label %392, label %391
391:
  store i64 %10, ptr %9, align 8
  br label %392
392:
  %393 = icmp eq i64 %7, 0
  br i1 %393, label %1086, label %394
394:
  %395 = load i64, ptr %12, align 8
  %396 = icmp eq i64 %395, 0
  br i1 %396, label %397, label %1086
397:
  %398 = load i64, ptr %9, align 8
  %399 = add i64 %0, 208
  %400 = inttoptr i64 %399 to ptr
  %401 = load i64, ptr %400, align 8
  %402 = icmp sgt i64 %398, %401
  br i1 %402, label %403, label %406
403:
  %404 = add i64 %7, 144
  %405 = inttoptr i64 %404 to ptr
  store i64 0, ptr %405, align 8
  store i64 4, ptr %12, align 8
  br label %1086
406:
  %407 = add i64 %7, 64
  %408 = inttoptr i64 %407 to ptr
  %409 = load i64, ptr %408, align 8
  %410 = add i64 %0, 32
  %411 = inttoptr i64 %410 to ptr
  %412 = load i64, ptr %411, align 8
  %413 = add i64 %0, 192
  %414 = inttoptr i64 %413 to ptr
  %415 = load i64, ptr %414, align 8
  %416 = add i64 %0, 176
  %417 = inttoptr i64 %416 to ptr
  %418 = load i64, ptr %417, align 8
  %419 = icmp sgt i64 %398, %10
  %420 = add i64 %409, 120
  %421 = inttoptr i64 %420 to ptr
  %422 = load i64, ptr %421, align 8
  br i1 %419, label %423, label %840
423:
  %424 = add i64 %0, 200
  %425 = inttoptr i64 %424 to ptr
  %426 = load i64, ptr %425, align 8
  %427 = shl i64 %10, 3
  %428 = inttoptr i64 %409 to ptr
  %429 = load i64, ptr %428, align 8
  %430 = mul nsw i64 %429, %427
  %431 = add nsw i64 %430, %426
  %432 = add i64 %409, 96
  %433 = inttoptr i64 %432 to ptr
  %434 = load i64, ptr %433, align 8
  %435 = add i64 %409, 104
  %436 = inttoptr i64 %435 to ptr
  %437 = load i64, ptr %436, align 8
  %438 = add i64 %409, 432
  %439 = inttoptr i64 %438 to ptr
  %440 = load i64, ptr %439, align 8
  %441 = icmp sgt i64 %440, 4
  br i1 %441, label %442, label %533
442:
  %443 = tail call i64 @llvm.usub.sat.i64(i64 %440, i64 12)
  %444 = icmp samesign ult i64 %440, 13
  br i1 %444, label %487, label %445
445:
  %446 = phi i64 [ %484, %445 ], [ -7046029254386353131, %442 ]
  %447 = phi i64 [ %485, %445 ], [ 0, %442 ]
  %448 = shl nsw i64 %447, 3
  %449 = add nsw i64 %448, %431
  %450 = inttoptr i64 %449 to ptr
  %451 = load <8 x i32>, ptr %450, align 8
  %452 = add i64 %449, 32
  %453 = inttoptr i64 %452 to ptr
  %454 = load <8 x i32>, ptr %453, align 8
  %455 = add i64 %449, 64
  %456 = inttoptr i64 %455 to ptr
  %457 = load <8 x i32>, ptr %456, align 8
  %458 = add <8 x i32> %451, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %459 = bitcast <8 x i32> %458 to <4 x i64>
  %460 = bitcast <8 x i32> %458 to <4 x i64>
  %461 = and <4 x i64> %460, splat (i64 4294967295)
  %462 = lshr <4 x i64> %459, splat (i64 32)
  %463 = mul nuw <4 x i64> %461, %462
  %464 = add <8 x i32> %454, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %465 = bitcast <8 x i32> %464 to <4 x i64>
  %466 = bitcast <8 x i32> %464 to <4 x i64>
  %467 = and <4 x i64> %466, splat (i64 4294967295)
  %468 = lshr <4 x i64> %465, splat (i64 32)
  %469 = mul nuw <4 x i64> %467, %468
  %470 = add <8 x i32> %457, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %471 = bitcast <8 x i32> %470 to <4 x i64>
  %472 = bitcast <8 x i32> %470 to <4 x i64>
  %473 = and <4 x i64> %472, splat (i64 4294967295)
  %474 = lshr <4 x i64> %471, splat (i64 32)
  %475 = mul nuw <4 x i64> %473, %474
  %476 = add <4 x i64> %469, %463
  %477 = add <4 x i64> %476, %475
  %478 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %477)
  %479 = xor i64 %478, %446
  %480 = zext i64 %479 to i128
  %481 = mul nuw i128 %480, 15485907386658061715
  %482 = lshr i128 %481, 64
  %483 = xor i128 %482, %481
  %484 = trunc i128 %483 to i64
  %485 = add nuw nsw i64 %447, 12
  %486 = icmp slt i64 %485, %443
  br i1 %486, label %445, label %487
487:
  %488 = phi i64 [ -7046029254386353131, %442 ], [ %484, %445 ]
  %489 = shl nsw i64 %443, 3
  %490 = add nsw i64 %489, %431
  %491 = sub nsw i64 %440, %443
  %492 = inttoptr i64 %490 to ptr
  %493 = load <8 x i32>, ptr %492, align 8
  %494 = shl i64 %491, 2
  %495 = and i64 %494, -8
  %496 = add i64 %490, -16
  %497 = add i64 %496, %495
  %498 = inttoptr i64 %497 to ptr
  %499 = load <8 x i32>, ptr %498, align 8
  %500 = shl i64 %440, 3
  %501 = add i64 %431, -32
  %502 = add i64 %501, %500
  %503 = inttoptr i64 %502 to ptr
  %504 = load <8 x i32>, ptr %503, align 8
  %505 = add <8 x i32> %493, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %506 = bitcast <8 x i32> %505 to <4 x i64>
  %507 = bitcast <8 x i32> %505 to <4 x i64>
  %508 = and <4 x i64> %507, splat (i64 4294967295)
  %509 = lshr <4 x i64> %506, splat (i64 32)
  %510 = mul nuw <4 x i64> %508, %509
  %511 = add <8 x i32> %499, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %512 = bitcast <8 x i32> %511 to <4 x i64>
  %513 = bitcast <8 x i32> %511 to <4 x i64>
  %514 = and <4 x i64> %513, splat (i64 4294967295)
  %515 = lshr <4 x i64> %512, splat (i64 32)
  %516 = mul nuw <4 x i64> %514, %515
  %517 = add <8 x i32> %504, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %518 = bitcast <8 x i32> %517 to <4 x i64>
  %519 = bitcast <8 x i32> %517 to <4 x i64>
  %520 = and <4 x i64> %519, splat (i64 4294967295)
  %521 = lshr <4 x i64> %518, splat (i64 32)
  %522 = mul nuw <4 x i64> %520, %521
  %523 = add <4 x i64> %516, %510
  %524 = add <4 x i64> %523, %522
  %525 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %524)
  %526 = xor i64 %525, %488
  %527 = zext i64 %526 to i128
  %528 = mul nuw i128 %527, 15485907386658061715
  %529 = lshr i128 %528, 64
  %530 = xor i128 %529, %528
  %531 = trunc i128 %530 to i64
  %532 = and i64 %440, 1
  br label %593
533:
  %534 = add nsw i64 %440, -1
  %535 = icmp slt i64 %440, 2
  br i1 %535, label %536, label %561
536:
  %537 = phi i64 [ -7046029254386353131, %561 ], [ -7046029254386353131, %533 ], [ %591, %571 ]
  %538 = and i64 %440, 1
  %539 = icmp eq i64 %538, 0
  br i1 %539, label %546, label %540
540:
  %541 = shl i64 %534, 3
  %542 = add i64 %541, %431
  %543 = inttoptr i64 %542 to ptr
  %544 = load i64, ptr %543, align 8
  %545 = xor i64 %544, %537
  br label %546
546:
  %547 = phi i64 [ %545, %540 ], [ %537, %536 ]
  %548 = lshr i64 %547, 32
  %549 = xor i64 %548, %547
  %550 = mul i64 %549, -2960836687051489901
  %551 = lshr i64 %550, 32
  %552 = xor i64 %551, %550
  %553 = mul i64 %552, -2960836687051489901
  %554 = lshr i64 %553, 32
  %555 = xor i64 %554, %553
  %556 = tail call i64 @llvm.usub.sat.i64(i64 %440, i64 12)
  %557 = shl nsw i64 %556, 3
  %558 = add nsw i64 %557, %431
  %559 = sub nsw i64 %440, %556
  %560 = inttoptr i64 %558 to ptr
  br label %593
561:
  %562 = and i64 %534, -9223372036854775807
  %563 = icmp eq i64 %562, 1
  %564 = icmp ne i64 %440, 2
  %565 = zext i1 %564 to i64
  %566 = zext i1 %563 to i64
  %567 = add nuw nsw i64 %566, %565
  %568 = icmp eq i64 %567, 0
  br i1 %568, label %536, label %569
569:
  %570 = add i64 %431, 8
  br label %571
571:
  %572 = phi i64 [ -7046029254386353131, %569 ], [ %591, %571 ]
  %573 = phi i64 [ 0, %569 ], [ %576, %571 ]
  %574 = phi i64 [ %567, %569 ], [ %575, %571 ]
  %575 = add nsw i64 %574, -1
  %576 = add nuw nsw i64 %573, 2
  %577 = shl i64 %573, 3
  %578 = add i64 %577, %431
  %579 = inttoptr i64 %578 to ptr
  %580 = load i64, ptr %579, align 8
  %581 = xor i64 %580, -2960836687051489901
  %582 = add i64 %570, %577
  %583 = inttoptr i64 %582 to ptr
  %584 = load i64, ptr %583, align 8
  %585 = xor i64 %584, %572
  %586 = zext i64 %581 to i128
  %587 = zext i64 %585 to i128
  %588 = mul nuw i128 %587, %586
  %589 = lshr i128 %588, 64
  %590 = xor i128 %589, %588
  %591 = trunc i128 %590 to i64
  %592 = icmp samesign ugt i64 %574, 1
  br i1 %592, label %571, label %536
593:
  %594 = phi ptr [ %560, %546 ], [ %492, %487 ]
  %595 = phi i64 [ %559, %546 ], [ %491, %487 ]
  %596 = phi i64 [ %558, %546 ], [ %490, %487 ]
  %597 = phi i64 [ %557, %546 ], [ %489, %487 ]
  %598 = phi i64 [ %556, %546 ], [ %443, %487 ]
  %599 = phi i64 [ %538, %546 ], [ %532, %487 ]
  %600 = phi i64 [ %555, %546 ], [ %531, %487 ]
  %601 = or i64 %600, 4294967296
  %602 = add i64 %409, 64
  %603 = inttoptr i64 %602 to ptr
  %604 = load i64, ptr %603, align 8
  %605 = shl i64 64, %437
  %606 = add nsw i64 %605, -1
  %607 = sub nsw i64 64, %437
  %608 = lshr i64 %601, %607
  %609 = shl nsw i64 %608, 6
  %610 = lshr i64 %601, 32
  %611 = trunc nuw i64 %610 to i32
  %612 = insertelement <8 x i32> poison, i32 %611, i64 0
  %613 = shufflevector <8 x i32> %612, <8 x i32> poison, <8 x i32> zeroinitializer
  %614 = shl nsw i64 %429, 3
  %615 = icmp sgt i64 %440, 3
  %616 = and i64 %440, 2
  %617 = icmp eq i64 %616, 0
  %618 = inttoptr i64 %431 to ptr
  %619 = icmp eq i64 %599, 0
  %620 = icmp sgt i64 %598, 0
  %621 = add nsw i64 %595, -4
  %622 = shl i64 %621, 2
  %623 = and i64 %622, -8
  %624 = shl i64 %621, 3
  %625 = add i64 %623, %596
  %626 = inttoptr i64 %625 to ptr
  %627 = add i64 %624, %596
  %628 = inttoptr i64 %627 to ptr
  br label %642
629:
  %630 = add i64 %409, 136
  %631 = inttoptr i64 %630 to ptr
  %632 = load i64, ptr %631, align 8
  %633 = icmp slt i64 %422, %632
  br i1 %633, label %634, label %949
634:
  %635 = add nsw i64 %422, 1
  store i64 %635, ptr %421, align 8
  %636 = load i64, ptr %603, align 8
  %637 = load i64, ptr %428, align 8
  %638 = shl i64 %422, 3
  %639 = mul i64 %638, %637
  %640 = add nsw i64 %639, %636
  %641 = icmp sgt i64 %429, 3
  br i1 %641, label %758, label %769
642:
  %643 = phi i64 [ %609, %593 ], [ %755, %753 ]
  %644 = add nsw i64 %643, %434
  %645 = inttoptr i64 %644 to ptr
  %646 = load <16 x i32>, ptr %645, align 64
  %647 = shufflevector <16 x i32> %646, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %648 = icmp eq <8 x i32> %647, %613
  %649 = bitcast <8 x i1> %648 to i8
  %650 = icmp eq i8 %649, 0
  br i1 %650, label %749, label %651
651:
  %652 = zext i8 %649 to i64
  br label %653
653:
  %654 = phi i64 [ %747, %745 ], [ %652, %651 ]
  %655 = tail call i64 @llvm.cttz.i64(i64 %654, i1 false)
  %656 = shl nuw nsw i64 %655, 3
  %657 = add i64 %656, %644
  %658 = inttoptr i64 %657 to ptr
  %659 = load i64, ptr %658, align 8
  %660 = and i64 %659, 4294967295
  %661 = add nsw i64 %660, -1
  %662 = mul nsw i64 %614, %661
  %663 = add nsw i64 %662, %604
  br i1 %615, label %664, label %721
664:
  br i1 %620, label %665, label %698
665:
  %666 = phi i64 [ %695, %665 ], [ 0, %664 ]
  %667 = phi i64 [ %696, %665 ], [ 0, %664 ]
  %668 = shl nsw i64 %667, 3
  %669 = add nsw i64 %668, %663
  %670 = add nsw i64 %668, %431
  %671 = inttoptr i64 %669 to ptr
  %672 = load <4 x i64>, ptr %671, align 8
  %673 = add i64 %669, 32
  %674 = inttoptr i64 %673 to ptr
  %675 = load <4 x i64>, ptr %674, align 8
  %676 = add i64 %669, 64
  %677 = inttoptr i64 %676 to ptr
  %678 = load <4 x i64>, ptr %677, align 8
  %679 = inttoptr i64 %670 to ptr
  %680 = load <4 x i64>, ptr %679, align 8
  %681 = add i64 %670, 32
  %682 = inttoptr i64 %681 to ptr
  %683 = load <4 x i64>, ptr %682, align 8
  %684 = add i64 %670, 64
  %685 = inttoptr i64 %684 to ptr
  %686 = load <4 x i64>, ptr %685, align 8
  %687 = icmp ne <4 x i64> %672, %680
  %688 = icmp ne <4 x i64> %675, %683
  %689 = or <4 x i1> %687, %688
  %690 = icmp ne <4 x i64> %678, %686
  %691 = or <4 x i1> %689, %690
  %692 = bitcast <4 x i1> %691 to i4
  %693 = icmp ne i4 %692, 0
  %694 = zext i1 %693 to i64
  %695 = or i64 %666, %694
  %696 = add nuw nsw i64 %667, 12
  %697 = icmp slt i64 %696, %598
  br i1 %697, label %665, label %698
698:
  %699 = phi i64 [ 0, %664 ], [ %695, %665 ]
  %700 = add nsw i64 %663, %597
  %701 = inttoptr i64 %700 to ptr
  %702 = load <4 x i64>, ptr %701, align 8
  %703 = add i64 %700, %623
  %704 = inttoptr i64 %703 to ptr
  %705 = load <4 x i64>, ptr %704, align 8
  %706 = add i64 %700, %624
  %707 = inttoptr i64 %706 to ptr
  %708 = load <4 x i64>, ptr %707, align 8
  %709 = load <4 x i64>, ptr %594, align 8
  %710 = load <4 x i64>, ptr %626, align 8
  %711 = load <4 x i64>, ptr %628, align 8
  %712 = icmp ne <4 x i64> %702, %709
  %713 = icmp ne <4 x i64> %705, %710
  %714 = or <4 x i1> %712, %713
  %715 = icmp ne <4 x i64> %708, %711
  %716 = or <4 x i1> %714, %715
  %717 = bitcast <4 x i1> %716 to i4
  %718 = icmp ne i4 %717, 0
  %719 = zext i1 %718 to i64
  %720 = or i64 %699, %719
  br label %742
721:
  br i1 %617, label %729, label %722
722:
  %723 = inttoptr i64 %663 to ptr
  %724 = load <2 x i64>, ptr %723, align 8
  %725 = load <2 x i64>, ptr %618, align 8
  %726 = icmp ne <2 x i64> %724, %725
  %727 = bitcast <2 x i1> %726 to i2
  %728 = zext i2 %727 to i64
  br label %729
729:
  %730 = phi i64 [ %728, %722 ], [ 0, %721 ]
  %731 = phi i64 [ 16, %722 ], [ 0, %721 ]
  br i1 %619, label %742, label %732
732:
  %733 = add i64 %731, %663
  %734 = inttoptr i64 %733 to ptr
  %735 = load i64, ptr %734, align 8
  %736 = add i64 %731, %431
  %737 = inttoptr i64 %736 to ptr
  %738 = load i64, ptr %737, align 8
  %739 = icmp ne i64 %735, %738
  %740 = zext i1 %739 to i64
  %741 = or i64 %730, %740
  br label %742
742:
  %743 = phi i64 [ %720, %698 ], [ %741, %732 ], [ %730, %729 ]
  %744 = icmp eq i64 %743, 0
  br i1 %744, label %756, label %745
745:
  %746 = add nsw i64 %654, -1
  %747 = and i64 %746, %654
  %748 = icmp eq i64 %747, 0
  br i1 %748, label %749, label %653
749:
  %750 = icmp eq <8 x i32> %647, zeroinitializer
  %751 = bitcast <8 x i1> %750 to i8
  %752 = icmp eq i8 %751, 0
  br i1 %752, label %753, label %629
753:
  %754 = add nsw i64 %643, 64
  %755 = and i64 %754, %606
  br label %642
756:
  %757 = icmp eq i64 %660, 0
  br i1 %757, label %629, label %949
758:
  %759 = phi i64 [ %766, %758 ], [ 0, %634 ]
  %760 = shl nsw i64 %759, 3
  %761 = add nsw i64 %760, %431
  %762 = add nsw i64 %760, %640
  %763 = inttoptr i64 %761 to ptr
  %764 = load <4 x i64>, ptr %763, align 8
  %765 = inttoptr i64 %762 to ptr
  store <4 x i64> %764, ptr %765, align 8
  %766 = add nuw nsw i64 %759, 4
  %767 = add nuw nsw i64 %759, 8
  %768 = icmp sgt i64 %767, %429
  br i1 %768, label %769, label %758
769:
  %770 = phi i64 [ 0, %634 ], [ %766, %758 ]
  %771 = and i64 %429, 2
  %772 = icmp eq i64 %771, 0
  br i1 %772, label %781, label %773
773:
  %774 = shl nsw i64 %770, 3
  %775 = add nsw i64 %774, %431
  %776 = add nsw i64 %774, %640
  %777 = inttoptr i64 %775 to ptr
  %778 = load <2 x i64>, ptr %777, align 8
  %779 = inttoptr i64 %776 to ptr
  store <2 x i64> %778, ptr %779, align 8
  %780 = add nsw i64 %770, 2
  br label %781
781:
  %782 = phi i64 [ %780, %773 ], [ %770, %769 ]
  %783 = and i64 %429, 1
  %784 = icmp eq i64 %783, 0
  br i1 %784, label %792, label %785
785:
  %786 = shl i64 %782, 3
  %787 = add i64 %786, %431
  %788 = inttoptr i64 %787 to ptr
  %789 = load i64, ptr %788, align 8
  %790 = add i64 %786, %640
  %791 = inttoptr i64 %790 to ptr
  store i64 %789, ptr %791, align 8
  br label %792
792:
  %793 = add i64 %409, 88
  %794 = inttoptr i64 %793 to ptr
  %795 = load i64, ptr %794, align 8
  %796 = add i64 %409, 168
  %797 = inttoptr i64 %796 to ptr
  %798 = load i64, ptr %797, align 8
  %799 = trunc i64 %798 to i32
  %800 = shl i64 %422, 2
  %801 = add i64 %795, %800
  %802 = inttoptr i64 %801 to ptr
  store i32 %799, ptr %802, align 4
  %803 = and i64 %601, -4294967296
  %804 = or i64 %803, %635
  %805 = lshr i64 %804, %607
  %806 = shl nsw i64 %805, 6
  %807 = add nsw i64 %806, %434
  %808 = inttoptr i64 %807 to ptr
  %809 = load <16 x i32>, ptr %808, align 64
  %810 = shufflevector <16 x i32> %809, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %811 = icmp eq <8 x i32> %810, zeroinitializer
  %812 = bitcast <8 x i1> %811 to i8
  %813 = icmp eq i8 %812, 0
  br i1 %813, label %814, label %827
814:
  %815 = phi i64 [ %818, %814 ], [ %806, %792 ]
  %816 = phi i64 [ %825, %814 ], [ 0, %792 ]
  %817 = add nsw i64 %815, 64
  %818 = and i64 %817, %606
  %819 = add nsw i64 %818, %434
  %820 = inttoptr i64 %819 to ptr
  %821 = load <16 x i32>, ptr %820, align 64
  %822 = shufflevector <16 x i32> %821, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %823 = icmp eq <8 x i32> %822, zeroinitializer
  %824 = bitcast <8 x i1> %823 to i8
  %825 = add nuw nsw i64 %816, 1
  %826 = icmp eq i8 %824, 0
  br i1 %826, label %814, label %827
827:
  %828 = phi i64 [ %807, %792 ], [ %819, %814 ]
  %829 = phi i64 [ 0, %792 ], [ %825, %814 ]
  %830 = phi i8 [ %812, %792 ], [ %824, %814 ]
  %831 = tail call i8 @llvm.cttz.i8(i8 %830, i1 true)
  %832 = shl nuw nsw i8 %831, 3
  %833 = zext nneg i8 %832 to i64
  %834 = add i64 %828, %833
  %835 = inttoptr i64 %834 to ptr
  store i64 %804, ptr %835, align 8
  %836 = add i64 %409, 152
  %837 = inttoptr i64 %836 to ptr
  %838 = load i64, ptr %837, align 8
  %839 = tail call i64 @llvm.smax.i64(i64 %838, i64 %829)
  store i64 %839, ptr %837, align 8
  br label %949
840:
  %841 = phi i64 [ %422, %406 ], [ %950, %949 ], [ %950, %1001 ], [ %950, %997 ]
  %842 = icmp slt i64 %841, 0
  br i1 %842, label %843, label %846
843:
  %844 = add i64 %7, 144
  %845 = inttoptr i64 %844 to ptr
  store i64 4, ptr %845, align 8
  store i64 4, ptr %12, align 8
  br label %1086
846:
  %847 = icmp eq i64 %841, %422
  br i1 %847, label %848, label %931
848:
  %849 = load i64, ptr %408, align 8
  %850 = add i64 %849, 120
  %851 = inttoptr i64 %850 to ptr
  %852 = load i64, ptr %851, align 8
  %853 = add i64 %849, 184
  %854 = inttoptr i64 %853 to ptr
  %855 = load i64, ptr %854, align 8
  %856 = add nsw i64 %855, 1
  %857 = add i64 %7, 112
  %858 = inttoptr i64 %857 to ptr
  %859 = load i64, ptr %858, align 8
  %860 = icmp sgt i64 %852, %859
  %861 = zext i1 %860 to i64
  %862 = add nsw i64 %856, %861
  %863 = add i64 %7, 104
  %864 = inttoptr i64 %863 to ptr
  %865 = load i64, ptr %864, align 8
  %866 = add i64 %0, 232
  %867 = inttoptr i64 %866 to ptr
  %868 = load i64, ptr %867, align 8
  %869 = add nsw i64 %868, %865
  %870 = add i64 %7, 120
  %871 = inttoptr i64 %870 to ptr
  %872 = load i64, ptr %871, align 8
  %873 = tail call i64 @llvm.smax.i64(i64 %872, i64 %862)
  %874 = add i64 %7, 96
  %875 = inttoptr i64 %874 to ptr
  %876 = load i64, ptr %875, align 8
  %877 = sub nsw i64 %852, %876
  %878 = add i64 %7, 32
  br label %881
879:
  %880 = icmp eq i64 %883, 4
  br i1 %880, label %1009, label %881
881:
  %882 = phi i64 [ 0, %848 ], [ %883, %879 ]
  %883 = add nuw nsw i64 %882, 1
  switch i64 %882, label %1008 [
    i64 0, label %884
    i64 3, label %895
    i64 1, label %893
    i64 2, label %894
  ]
884:
  %885 = phi i64 [ %873, %895 ], [ %852, %893 ], [ %877, %894 ], [ %869, %881 ]
  %886 = shl nuw nsw i64 %882, 3
  %887 = add i64 %886, %7
  %888 = inttoptr i64 %887 to ptr
  store i64 %885, ptr %888, align 8
  %889 = add i64 %878, %886
  %890 = inttoptr i64 %889 to ptr
  %891 = load i64, ptr %890, align 8
  %892 = icmp eq i64 %891, 0
  br i1 %892, label %879, label %896
893:
  br label %884
894:
  br label %884
895:
  br label %884
896:
  %897 = shl i64 %885, 1
  %898 = and i64 %897, 4294967294
  %899 = or disjoint i64 %898, 1
  %900 = load i64, ptr %3, align 8
  %901 = icmp slt i64 %885, 1073741824
  %902 = select i1 %901, i64 %899, i64 0
  %903 = shl i64 %891, 3
  %904 = add i64 %900, %903
  %905 = inttoptr i64 %904 to ptr
  store i64 %902, ptr %905, align 8
  br label %879
906:
  %907 = icmp eq i64 %415, 0
  br i1 %907, label %908, label %938
908:
  %909 = add i64 %412, 280
  %910 = inttoptr i64 %909 to ptr
  %911 = load i64, ptr %910, align 8
  %912 = icmp eq i64 %911, 0
  br i1 %912, label %1086, label %913
913:
  %914 = add i64 %0, 88
  %915 = inttoptr i64 %914 to ptr
  %916 = load i64, ptr %915, align 8
  %917 = inttoptr i64 %916 to ptr
  %918 = tail call i64 %917(i64 %0, i64 %911)
  %919 = and i64 %918, -257
  %920 = icmp eq i64 %919, 2
  br i1 %920, label %925, label %921
921:
  %922 = load i64, ptr %12, align 8
  %923 = icmp eq i64 %922, 8
  br i1 %923, label %925, label %924
924:
  store i64 2, ptr %12, align 8
  br label %925
925:
  %926 = icmp eq i64 %918, 258
  br i1 %926, label %1086, label %927
927:
  %928 = select i1 %419, i64 5, i64 6
  %929 = add i64 %7, 144
  %930 = inttoptr i64 %929 to ptr
  store i64 %928, ptr %930, align 8
  store i64 4, ptr %12, align 8
  br label %1086
931:
  %932 = icmp eq i64 %415, 0
  br i1 %932, label %1086, label %933
933:
  %934 = add i64 %0, 56
  %935 = inttoptr i64 %934 to ptr
  %936 = add i64 %0, 64
  %937 = inttoptr i64 %936 to ptr
  br label %938
938:
  %939 = phi ptr [ %937, %933 ], [ %1016, %906 ]
  %940 = phi ptr [ %935, %933 ], [ %1014, %906 ]
  store i64 %415, ptr %940, align 8
  store i64 %418, ptr %939, align 8
  %941 = load i64, ptr %411, align 8
  %942 = add i64 %941, 288
  %943 = inttoptr i64 %942 to ptr
  %944 = load i64, ptr %943, align 8
  %945 = icmp eq i64 %944, 0
  br i1 %945, label %1086, label %1053
946:
  %947 = add i64 %7, 144
  %948 = inttoptr i64 %947 to ptr
  store i64 6, ptr %948, align 8
  store i64 4, ptr %12, align 8
  br label %1086
949:
  %950 = phi i64 [ %422, %827 ], [ -1, %629 ], [ %661, %756 ]
  %951 = add i64 %7, 136
  %952 = inttoptr i64 %951 to ptr
  %953 = load i64, ptr %952, align 8
  %954 = icmp eq i64 %953, 0
  br i1 %954, label %840, label %955
955:
  %956 = add i64 %7, 128
  %957 = inttoptr i64 %956 to ptr
  %958 = load i64, ptr %957, align 8
  %959 = add i64 %427, 8
  %960 = mul i64 %953, %959
  %961 = add nsw i64 %958, %960
  %962 = load i64, ptr %408, align 8
  %963 = add i64 %962, 168
  %964 = inttoptr i64 %963 to ptr
  %965 = load i64, ptr %964, align 8
  %966 = trunc i64 %965 to i32
  %967 = inttoptr i64 %961 to ptr
  store i32 %966, ptr %967, align 4
  %968 = trunc i64 %950 to i32
  %969 = add i64 %961, 4
  %970 = inttoptr i64 %969 to ptr
  store i32 %968, ptr %970, align 4
  %971 = add nsw i64 %961, 8
  %972 = add nsw i64 %953, -1
  %973 = icmp sgt i64 %953, 4
  br i1 %973, label %974, label %985
974:
  %975 = phi i64 [ %982, %974 ], [ 0, %955 ]
  %976 = shl nsw i64 %975, 3
  %977 = add nsw i64 %976, %418
  %978 = add nsw i64 %976, %971
  %979 = inttoptr i64 %977 to ptr
  %980 = load <4 x i64>, ptr %979, align 8
  %981 = inttoptr i64 %978 to ptr
  store <4 x i64> %980, ptr %981, align 8
  %982 = add nuw nsw i64 %975, 4
  %983 = add nuw nsw i64 %975, 8
  %984 = icmp slt i64 %983, %953
  br i1 %984, label %974, label %985
985:
  %986 = phi i64 [ 0, %955 ], [ %982, %974 ]
  %987 = and i64 %972, 2
  %988 = icmp eq i64 %987, 0
  br i1 %988, label %997, label %989
989:
  %990 = shl nsw i64 %986, 3
  %991 = add nsw i64 %990, %418
  %992 = add nsw i64 %990, %971
  %993 = inttoptr i64 %991 to ptr
  %994 = load <2 x i64>, ptr %993, align 8
  %995 = inttoptr i64 %992 to ptr
  store <2 x i64> %994, ptr %995, align 8
  %996 = add nsw i64 %986, 2
  br label %997
997:
  %998 = phi i64 [ %996, %989 ], [ %986, %985 ]
  %999 = and i64 %972, 1
  %1000 = icmp eq i64 %999, 0
  br i1 %1000, label %840, label %1001
1001:
  %1002 = shl i64 %998, 3
  %1003 = add i64 %1002, %418
  %1004 = inttoptr i64 %1003 to ptr
  %1005 = load i64, ptr %1004, align 8
  %1006 = add i64 %1002, %971
  %1007 = inttoptr i64 %1006 to ptr
  store i64 %1005, ptr %1007, align 8
  br label %840
1008:
  unreachable
1009:
  %1010 = add i64 %0, 184
  %1011 = inttoptr i64 %1010 to ptr
  %1012 = load i64, ptr %1011, align 8
  %1013 = add i64 %0, 56
  %1014 = inttoptr i64 %1013 to ptr
  store i64 %418, ptr %1014, align 8
  %1015 = add i64 %0, 64
  %1016 = inttoptr i64 %1015 to ptr
  store i64 %1012, ptr %1016, align 8
  %1017 = load i64, ptr %411, align 8
  %1018 = add i64 %1017, 272
  %1019 = inttoptr i64 %1018 to ptr
  %1020 = load i64, ptr %1019, align 8
  %1021 = icmp eq i64 %1020, 0
  br i1 %1021, label %906, label %1022
1022:
  %1023 = add i64 %0, 88
  %1024 = inttoptr i64 %1023 to ptr
  %1025 = load i64, ptr %1024, align 8
  %1026 = inttoptr i64 %1025 to ptr
  %1027 = tail call i64 %1026(i64 %0, i64 %1020)
  %1028 = and i64 %1027, -257
  %1029 = icmp eq i64 %1028, 2
  br i1 %1029, label %1034, label %1030
1030:
  %1031 = load i64, ptr %12, align 8
  %1032 = icmp eq i64 %1031, 8
  br i1 %1032, label %1034, label %1033
1033:
  store i64 2, ptr %12, align 8
  br label %1034
1034:
  %1035 = icmp eq i64 %1027, 258
  br i1 %1035, label %906, label %1036
1036:
  %1037 = load i64, ptr %12, align 8
  %1038 = icmp eq i64 %1037, 0
  br i1 %1038, label %1039, label %927
1039:
  %1040 = add i64 %7, 80
  %1041 = inttoptr i64 %1040 to ptr
  %1042 = load i64, ptr %1041, align 8
  %1043 = icmp eq i64 %1042, 0
  br i1 %1043, label %927, label %1044
1044:
  %1045 = load i64, ptr %408, align 8
  %1046 = add i64 %1045, 168
  %1047 = inttoptr i64 %1046 to ptr
  %1048 = load i64, ptr %1047, align 8
  %1049 = load i64, ptr %867, align 8
  %1050 = add nsw i64 %1049, -1
  %1051 = inttoptr i64 %1042 to ptr
  %1052 = tail call i64 %1051(i64 %1048, i64 %1050, i64 34)
  br label %906
1053:
  %1054 = add i64 %0, 88
  %1055 = inttoptr i64 %1054 to ptr
  %1056 = load i64, ptr %1055, align 8
  %1057 = inttoptr i64 %1056 to ptr
  %1058 = tail call i64 %1057(i64 %0, i64 %944)
  %1059 = and i64 %1058, -257
  %1060 = icmp eq i64 %1059, 2
  br i1 %1060, label %1065, label %1061
1061:
  %1062 = load i64, ptr %12, align 8
  %1063 = icmp eq i64 %1062, 8
  br i1 %1063, label %1065, label %1064
1064:
  store i64 2, ptr %12, align 8
  br label %1065
1065:
  %1066 = icmp eq i64 %1058, 258
  br i1 %1066, label %1086, label %1067
1067:
  %1068 = load i64, ptr %12, align 8
  %1069 = icmp eq i64 %1068, 0
  br i1 %1069, label %1070, label %946
1070:
  %1071 = add i64 %7, 80
  %1072 = inttoptr i64 %1071 to ptr
  %1073 = load i64, ptr %1072, align 8
  %1074 = icmp eq i64 %1073, 0
  br i1 %1074, label %946, label %1075
1075:
  %1076 = load i64, ptr %408, align 8
  %1077 = add i64 %1076, 168
  %1078 = inttoptr i64 %1077 to ptr
  %1079 = load i64, ptr %1078, align 8
  %1080 = add i64 %0, 232
  %1081 = inttoptr i64 %1080 to ptr
  %1082 = load i64, ptr %1081, align 8
  %1083 = add nsw i64 %1082, -1
  %1084 = inttoptr i64 %1073 to ptr
  %1085 = tail call i64 %1084(i64 %1079, i64 %1083, i64 36)
  br label %1086
1086:
  ret i64 0
}
declare ptr @llvm.frameaddress.p0(i32 immarg)
define i64 @explore(ptr %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = getelementptr i8, ptr %0, i64 368
  %6 = load i64, ptr %5, align 8
  %7 = icmp sgt i64 %6, 0
  br i1 %7, label %8, label %833
8:
  %9 = add i64 %3, 144
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = icmp eq i64 %11, 0
  br i1 %12, label %13, label %833
13:
  %14 = getelementptr i8, ptr %0, i64 120
  %15 = getelementptr i8, ptr %0, i64 232
  %16 = getelementptr i8, ptr %0, i64 128
  %17 = add i64 %3, 112
  %18 = inttoptr i64 %17 to ptr
  %19 = add i64 %2, 232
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
  %32 = getelementptr i8, ptr %0, i64 168
  %33 = getelementptr i8, ptr %0, i64 224
  %34 = add i64 %2, 32
  %35 = inttoptr i64 %34 to ptr
  %36 = add i64 %2, 192
  %37 = inttoptr i64 %36 to ptr
  %38 = add i64 %2, 200
  %39 = inttoptr i64 %38 to ptr
  %40 = add i64 %2, 208
  %41 = inttoptr i64 %40 to ptr
  %42 = add i64 %2, 400
  %43 = inttoptr i64 %42 to ptr
  %44 = add i64 %2, 392
  %45 = inttoptr i64 %44 to ptr
  %46 = add i64 %2, 280
  %47 = inttoptr i64 %46 to ptr
  %48 = add i64 %2, 40
  %49 = inttoptr i64 %48 to ptr
  %50 = add i64 %2, 112
  %51 = inttoptr i64 %50 to ptr
  %52 = add i64 %2, 48
  %53 = inttoptr i64 %52 to ptr
  %54 = add i64 %2, 128
  %55 = inttoptr i64 %54 to ptr
  %56 = add i64 %2, 176
  %57 = inttoptr i64 %56 to ptr
  %58 = add i64 %2, 56
  %59 = inttoptr i64 %58 to ptr
  %60 = add i64 %2, 64
  %61 = inttoptr i64 %60 to ptr
  %62 = add i64 %2, 184
  %63 = inttoptr i64 %62 to ptr
  %64 = add i64 %2, 72
  %65 = inttoptr i64 %64 to ptr
  %66 = add i64 %2, 80
  %67 = inttoptr i64 %66 to ptr
  %68 = add i64 %2, 224
  %69 = inttoptr i64 %68 to ptr
  %70 = add i64 %2, 240
  %71 = inttoptr i64 %70 to ptr
  %72 = add i64 %2, 248
  %73 = inttoptr i64 %72 to ptr
  %74 = add i64 %2, 256
  %75 = inttoptr i64 %74 to ptr
  %76 = add i64 %2, 264
  %77 = inttoptr i64 %76 to ptr
  %78 = add i64 %2, 88
  %79 = inttoptr i64 %78 to ptr
  %80 = add i64 %2, 288
  %81 = inttoptr i64 %80 to ptr
  %82 = add i64 %2, 384
  %83 = inttoptr i64 %82 to ptr
  %84 = getelementptr i8, ptr %0, i64 392
  %85 = add i64 %3, 24
  %86 = inttoptr i64 %85 to ptr
  %87 = getelementptr i8, ptr %0, i64 360
  %88 = getelementptr i8, ptr %0, i64 336
  %89 = getelementptr i8, ptr %0, i64 384
  %90 = getelementptr i8, ptr %0, i64 328
  %91 = add i64 %3, 136
  %92 = inttoptr i64 %91 to ptr
  %93 = add i64 %3, 128
  %94 = inttoptr i64 %93 to ptr
  %95 = getelementptr i8, ptr %0, i64 48
  %96 = add i64 %3, 88
  %97 = inttoptr i64 %96 to ptr
  %98 = getelementptr i8, ptr %0, i64 88
  %99 = add i64 %3, 72
  %100 = inttoptr i64 %99 to ptr
  %101 = getelementptr i8, ptr %0, i64 184
  %102 = getelementptr i8, ptr %0, i64 176
  %103 = getelementptr i8, ptr %0, i64 192
  br label %104
104:
  %105 = load i64, ptr %14, align 8
  %106 = load i64, ptr %15, align 8
  %107 = add nsw i64 %106, %105
  %108 = load i64, ptr %16, align 8
  %109 = icmp sgt i64 %107, %108
  br i1 %109, label %833, label %110
110:
  store i64 %105, ptr %18, align 8
  store i64 0, ptr %20, align 8
  %111 = load i64, ptr %22, align 8
  %112 = add i64 %111, 120
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = add i64 %111, 184
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = add nsw i64 %117, 1
  %119 = load i64, ptr %18, align 8
  %120 = icmp sgt i64 %114, %119
  %121 = zext i1 %120 to i64
  %122 = add nsw i64 %118, %121
  %123 = load i64, ptr %24, align 8
  %124 = load i64, ptr %26, align 8
  %125 = tail call i64 @llvm.smax.i64(i64 %124, i64 %122)
  %126 = load i64, ptr %28, align 8
  %127 = sub nsw i64 %114, %126
  br label %130
128:
  %129 = icmp eq i64 %132, 4
  br i1 %129, label %395, label %130
130:
  %131 = phi i64 [ 0, %110 ], [ %132, %128 ]
  %132 = add nuw nsw i64 %131, 1
  switch i64 %131, label %394 [
    i64 0, label %133
    i64 3, label %144
    i64 1, label %142
    i64 2, label %143
  ]
133:
  %134 = phi i64 [ %125, %144 ], [ %114, %142 ], [ %127, %143 ], [ %123, %130 ]
  %135 = shl nuw nsw i64 %131, 3
  %136 = add i64 %135, %3
  %137 = inttoptr i64 %136 to ptr
  store i64 %134, ptr %137, align 8
  %138 = add i64 %135, %29
  %139 = inttoptr i64 %138 to ptr
  %140 = load i64, ptr %139, align 8
  %141 = icmp eq i64 %140, 0
  br i1 %141, label %128, label %145
142:
  br label %133
143:
  br label %133
144:
  br label %133
145:
  %146 = shl i64 %134, 1
  %147 = and i64 %146, 4294967294
  %148 = or disjoint i64 %147, 1
  %149 = load i64, ptr %31, align 8
  %150 = icmp slt i64 %134, 1073741824
  %151 = select i1 %150, i64 %148, i64 0
  %152 = shl i64 %140, 3
  %153 = add i64 %149, %152
  %154 = inttoptr i64 %153 to ptr
  store i64 %151, ptr %154, align 8
  br label %128
155:
  store i64 7, ptr %10, align 8
  br label %156
156:
  %157 = load i64, ptr %84, align 8
  %158 = inttoptr i64 %157 to ptr
  %159 = load i64, ptr %158, align 8
  %160 = icmp eq i64 %159, 0
  br i1 %160, label %161, label %833
161:
  %162 = load i64, ptr %69, align 8
  %163 = load i64, ptr %15, align 8
  %164 = icmp sgt i64 %162, %163
  br i1 %164, label %833, label %165
165:
  %166 = load i64, ptr %20, align 8
  %167 = load i64, ptr %77, align 8
  %168 = load i64, ptr %22, align 8
  %169 = add i64 %168, 120
  %170 = inttoptr i64 %169 to ptr
  %171 = load i64, ptr %170, align 8
  %172 = add i64 %168, 184
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  %175 = add nsw i64 %174, 1
  %176 = load i64, ptr %18, align 8
  %177 = icmp sgt i64 %171, %176
  %178 = zext i1 %177 to i64
  %179 = add nsw i64 %175, %178
  %180 = load i64, ptr %24, align 8
  %181 = add nsw i64 %180, %166
  %182 = load i64, ptr %26, align 8
  %183 = tail call i64 @llvm.smax.i64(i64 %182, i64 %179)
  %184 = load i64, ptr %28, align 8
  %185 = sub nsw i64 %171, %184
  br label %188
186:
  %187 = icmp eq i64 %190, 4
  br i1 %187, label %300, label %188
188:
  %189 = phi i64 [ 0, %165 ], [ %190, %186 ]
  %190 = add nuw nsw i64 %189, 1
  switch i64 %189, label %828 [
    i64 0, label %191
    i64 3, label %202
    i64 1, label %200
    i64 2, label %201
  ]
191:
  %192 = phi i64 [ %183, %202 ], [ %171, %200 ], [ %185, %201 ], [ %181, %188 ]
  %193 = shl nuw nsw i64 %189, 3
  %194 = add i64 %193, %3
  %195 = inttoptr i64 %194 to ptr
  store i64 %192, ptr %195, align 8
  %196 = add i64 %193, %29
  %197 = inttoptr i64 %196 to ptr
  %198 = load i64, ptr %197, align 8
  %199 = icmp eq i64 %198, 0
  br i1 %199, label %186, label %203
200:
  br label %191
201:
  br label %191
202:
  br label %191
203:
  %204 = shl i64 %192, 1
  %205 = and i64 %204, 4294967294
  %206 = or disjoint i64 %205, 1
  %207 = load i64, ptr %31, align 8
  %208 = icmp slt i64 %192, 1073741824
  %209 = select i1 %208, i64 %206, i64 0
  %210 = shl i64 %198, 3
  %211 = add i64 %207, %210
  %212 = inttoptr i64 %211 to ptr
  store i64 %209, ptr %212, align 8
  br label %186
213:
  %214 = load i64, ptr %87, align 8
  %215 = add nsw i64 %214, %166
  store i64 %215, ptr %87, align 8
  %216 = load i64, ptr %88, align 8
  %217 = load i64, ptr %71, align 8
  %218 = inttoptr i64 %216 to ptr
  %219 = load i64, ptr %218, align 8
  %220 = add nsw i64 %219, %217
  store i64 %220, ptr %218, align 8
  %221 = load i64, ptr %89, align 8
  %222 = icmp slt i64 %221, 1
  br i1 %222, label %223, label %316
223:
  %224 = load i64, ptr %37, align 8
  %225 = load i64, ptr %92, align 8
  %226 = icmp eq i64 %225, 0
  br i1 %226, label %276, label %227
227:
  %228 = load i64, ptr %32, align 8
  %229 = load i64, ptr %94, align 8
  %230 = load i64, ptr %22, align 8
  %231 = add i64 %230, 168
  %232 = inttoptr i64 %231 to ptr
  %233 = load i64, ptr %232, align 8
  %234 = trunc i64 %233 to i32
  %235 = inttoptr i64 %229 to ptr
  store i32 %234, ptr %235, align 4
  %236 = trunc i64 %228 to i32
  %237 = add i64 %229, 4
  %238 = inttoptr i64 %237 to ptr
  store i32 %236, ptr %238, align 4
  %239 = add nsw i64 %229, 8
  %240 = add nsw i64 %225, -1
  %241 = icmp sgt i64 %225, 4
  br i1 %241, label %242, label %253
242:
  %243 = phi i64 [ %250, %242 ], [ 0, %227 ]
  %244 = shl nsw i64 %243, 3
  %245 = add nsw i64 %244, %224
  %246 = add nsw i64 %244, %239
  %247 = inttoptr i64 %245 to ptr
  %248 = load <4 x i64>, ptr %247, align 8
  %249 = inttoptr i64 %246 to ptr
  store <4 x i64> %248, ptr %249, align 8
  %250 = add nuw nsw i64 %243, 4
  %251 = add nuw nsw i64 %243, 8
  %252 = icmp slt i64 %251, %225
  br i1 %252, label %242, label %253
253:
  %254 = phi i64 [ 0, %227 ], [ %250, %242 ]
  %255 = and i64 %240, 2
  %256 = icmp eq i64 %255, 0
  br i1 %256, label %265, label %257
257:
  %258 = shl nsw i64 %254, 3
  %259 = add nsw i64 %258, %224
  %260 = add nsw i64 %258, %239
  %261 = inttoptr i64 %259 to ptr
  %262 = load <2 x i64>, ptr %261, align 8
  %263 = inttoptr i64 %260 to ptr
  store <2 x i64> %262, ptr %263, align 8
  %264 = add nsw i64 %254, 2
  br label %265
265:
  %266 = phi i64 [ %264, %257 ], [ %254, %253 ]
  %267 = and i64 %240, 1
  %268 = icmp eq i64 %267, 0
  br i1 %268, label %276, label %269
269:
  %270 = shl i64 %266, 3
  %271 = add i64 %270, %224
  %272 = inttoptr i64 %271 to ptr
  %273 = load i64, ptr %272, align 8
  %274 = add i64 %270, %239
  %275 = inttoptr i64 %274 to ptr
  store i64 %273, ptr %275, align 8
  br label %276
276:
  %277 = load i64, ptr %92, align 8
  %278 = shl nsw i64 %277, 3
  %279 = load i64, ptr %69, align 8
  %280 = add nsw i64 %279, 1
  %281 = mul nsw i64 %278, %280
  %282 = load i64, ptr %94, align 8
  %283 = add nsw i64 %281, %282
  store i64 %283, ptr %94, align 8
  %284 = icmp eq i64 %166, 0
  br i1 %284, label %285, label %289
285:
  %286 = load i64, ptr %95, align 8
  %287 = icmp eq i64 %286, 0
  %288 = select i1 %287, i64 0, i64 8
  br label %289
289:
  %290 = phi i64 [ %288, %285 ], [ 0, %276 ]
  %291 = icmp eq i64 %313, 0
  br i1 %291, label %292, label %387
292:
  %293 = load i64, ptr %97, align 8
  %294 = shl nsw i64 %293, 1
  %295 = icmp eq i64 %293, 0
  %296 = select i1 %295, i64 %290, i64 %294
  br label %297
297:
  %298 = phi i64 [ %313, %300 ], [ %296, %292 ]
  %299 = icmp eq i64 %298, 0
  br i1 %299, label %829, label %387
300:
  %301 = load i64, ptr %86, align 8
  store i64 %301, ptr %26, align 8
  %302 = inttoptr i64 %167 to ptr
  %303 = load i64, ptr %302, align 8
  %304 = load i64, ptr %32, align 8
  %305 = icmp slt i64 %304, 0
  %306 = select i1 %305, i64 0, i64 %303
  %307 = load i64, ptr %24, align 8
  %308 = add i64 %307, %166
  %309 = add i64 %308, %306
  store i64 %309, ptr %24, align 8
  %310 = load i64, ptr %5, align 8
  %311 = xor i64 %166, -1
  %312 = add i64 %310, %311
  store i64 %312, ptr %5, align 8
  %313 = load i64, ptr %10, align 8
  %314 = load i64, ptr %32, align 8
  %315 = icmp sgt i64 %314, -1
  br i1 %315, label %213, label %297
316:
  %317 = phi i64 [ %318, %316 ], [ 0, %213 ]
  %318 = add nuw nsw i64 %317, 1
  %319 = shl i64 %317, 3
  %320 = load i64, ptr %90, align 8
  %321 = add i64 %319, %167
  %322 = inttoptr i64 %321 to ptr
  %323 = load i64, ptr %322, align 8
  %324 = add i64 %320, %319
  %325 = inttoptr i64 %324 to ptr
  %326 = load i64, ptr %325, align 8
  %327 = add nsw i64 %326, %323
  store i64 %327, ptr %325, align 8
  %328 = icmp eq i64 %221, %318
  br i1 %328, label %223, label %316
329:
  %330 = load i64, ptr %32, align 8
  %331 = load i64, ptr %98, align 8
  %332 = load i64, ptr %100, align 8
  %333 = icmp eq i64 %332, 0
  br i1 %333, label %334, label %341
334:
  %335 = add nsw i64 %330, 1
  %336 = load i64, ptr %102, align 8
  %337 = icmp eq i64 %335, %336
  %338 = load i64, ptr %101, align 8
  br i1 %337, label %339, label %382
339:
  store i64 %830, ptr %102, align 8
  %340 = add nsw i64 %338, 1
  store i64 %340, ptr %101, align 8
  br label %382
341:
  %342 = load i64, ptr %18, align 8
  %343 = icmp sgt i64 %830, %342
  br i1 %343, label %344, label %348
344:
  %345 = add nsw i64 %830, -1
  %346 = load i64, ptr %101, align 8
  %347 = add nsw i64 %346, 1
  store i64 %347, ptr %101, align 8
  br label %382
348:
  %349 = shl i64 %330, 2
  %350 = add i64 %349, -4
  %351 = add i64 %350, %331
  %352 = inttoptr i64 %351 to ptr
  %353 = load i32, ptr %352, align 4
  %354 = add i64 %331, %349
  %355 = inttoptr i64 %354 to ptr
  %356 = load i32, ptr %355, align 4
  %357 = icmp eq i32 %353, %356
  %358 = load i64, ptr %101, align 8
  br i1 %357, label %378, label %359
359:
  %360 = add i64 %331, -4
  br label %361
361:
  %362 = phi i64 [ %369, %361 ], [ %358, %359 ]
  %363 = phi i64 [ %368, %361 ], [ %330, %359 ]
  %364 = shl i64 %363, 2
  %365 = add i64 %364, %331
  %366 = inttoptr i64 %365 to ptr
  %367 = load i32, ptr %366, align 4
  %368 = zext i32 %367 to i64
  %369 = add nsw i64 %362, -1
  store i64 %369, ptr %101, align 8
  %370 = shl nuw nsw i64 %368, 2
  %371 = add i64 %360, %370
  %372 = inttoptr i64 %371 to ptr
  %373 = load i32, ptr %372, align 4
  %374 = add i64 %370, %331
  %375 = inttoptr i64 %374 to ptr
  %376 = load i32, ptr %375, align 4
  %377 = icmp eq i32 %373, %376
  br i1 %377, label %378, label %361
378:
  %379 = phi i64 [ %358, %348 ], [ %369, %361 ]
  %380 = phi i64 [ %330, %348 ], [ %368, %361 ]
  %381 = add nsw i64 %380, -1
  br label %382
382:
  %383 = phi i64 [ %347, %344 ], [ %379, %378 ], [ %340, %339 ], [ %338, %334 ]
  %384 = phi i64 [ %345, %344 ], [ %381, %378 ], [ %335, %339 ], [ %335, %334 ]
  store i64 %384, ptr %32, align 8
  %385 = load i64, ptr %103, align 8
  %386 = icmp sgt i64 %383, %385
  br i1 %386, label %387, label %389
387:
  %388 = phi i64 [ 3, %382 ], [ 1, %829 ], [ %298, %297 ], [ %313, %289 ]
  store i64 %388, ptr %10, align 8
  br label %833
389:
  %390 = load i64, ptr %28, align 8
  %391 = add nsw i64 %390, 1
  store i64 %391, ptr %28, align 8
  store i64 0, ptr %10, align 8
  %392 = load i64, ptr %5, align 8
  %393 = icmp sgt i64 %392, 0
  br i1 %393, label %104, label %833
394:
  unreachable
395:
  %396 = load i64, ptr %22, align 8
  %397 = add i64 %396, 64
  %398 = inttoptr i64 %397 to ptr
  %399 = load i64, ptr %398, align 8
  %400 = inttoptr i64 %396 to ptr
  %401 = load i64, ptr %400, align 8
  %402 = shl nsw i64 %401, 3
  %403 = load i64, ptr %32, align 8
  %404 = mul nsw i64 %402, %403
  %405 = add nsw i64 %404, %399
  %406 = icmp slt i64 %403, 0
  %407 = load i64, ptr %33, align 8
  %408 = load i64, ptr %15, align 8
  %409 = load i64, ptr %35, align 8
  %410 = icmp eq i64 %405, 0
  %411 = select i1 %406, i1 true, i1 %410
  br i1 %411, label %412, label %413
412:
  store i64 0, ptr %37, align 8
  store i64 %407, ptr %39, align 8
  br label %471
413:
  %414 = add i64 %409, 336
  %415 = inttoptr i64 %414 to ptr
  %416 = load i64, ptr %415, align 8
  %417 = shl nsw i64 %416, 3
  %418 = add nsw i64 %417, %405
  store i64 %418, ptr %37, align 8
  store i64 %407, ptr %39, align 8
  store i64 %408, ptr %41, align 8
  %419 = load i64, ptr %37, align 8
  %420 = load i64, ptr %43, align 8
  %421 = add nsw i64 %420, 1
  store i64 %421, ptr %43, align 8
  %422 = icmp slt i64 %420, 256
  %423 = urem i64 %420, 61
  %424 = icmp eq i64 %423, 0
  %425 = or i1 %422, %424
  br i1 %425, label %426, label %789
426:
  %427 = load i64, ptr %35, align 8
  %428 = add i64 %427, 328
  %429 = inttoptr i64 %428 to ptr
  %430 = load i64, ptr %429, align 8
  %431 = load i64, ptr %45, align 8
  %432 = shl i64 %420, 3
  %433 = and i64 %432, 2040
  %434 = mul i64 %430, %433
  %435 = add nsw i64 %434, %431
  %436 = icmp sgt i64 %430, 3
  br i1 %436, label %437, label %448
437:
  %438 = phi i64 [ %445, %437 ], [ 0, %426 ]
  %439 = shl nsw i64 %438, 3
  %440 = add nsw i64 %439, %419
  %441 = add nsw i64 %439, %435
  %442 = inttoptr i64 %440 to ptr
  %443 = load <4 x i64>, ptr %442, align 8
  %444 = inttoptr i64 %441 to ptr
  store <4 x i64> %443, ptr %444, align 8
  %445 = add nuw nsw i64 %438, 4
  %446 = add nuw nsw i64 %438, 8
  %447 = icmp sgt i64 %446, %430
  br i1 %447, label %448, label %437
448:
  %449 = phi i64 [ 0, %426 ], [ %445, %437 ]
  %450 = and i64 %430, 2
  %451 = icmp eq i64 %450, 0
  br i1 %451, label %460, label %452
452:
  %453 = shl nsw i64 %449, 3
  %454 = add nsw i64 %453, %419
  %455 = add nsw i64 %453, %435
  %456 = inttoptr i64 %454 to ptr
  %457 = load <2 x i64>, ptr %456, align 8
  %458 = inttoptr i64 %455 to ptr
  store <2 x i64> %457, ptr %458, align 8
  %459 = add nsw i64 %449, 2
  br label %460
460:
  %461 = phi i64 [ %459, %452 ], [ %449, %448 ]
  %462 = and i64 %430, 1
  %463 = icmp eq i64 %462, 0
  br i1 %463, label %789, label %464
464:
  %465 = shl i64 %461, 3
  %466 = add i64 %465, %419
  %467 = inttoptr i64 %466 to ptr
  %468 = load i64, ptr %467, align 8
  %469 = add i64 %465, %435
  %470 = inttoptr i64 %469 to ptr
  store i64 %468, ptr %470, align 8
  br label %789
471:
  %472 = phi ptr [ %81, %789 ], [ %41, %412 ]
  %473 = phi i64 [ %795, %789 ], [ %408, %412 ]
  store i64 %473, ptr %472, align 8
  store i64 0, ptr %49, align 8
  %474 = load i64, ptr %51, align 8
  store i64 %474, ptr %53, align 8
  %475 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %476 = ptrtoint ptr %475 to i64
  %477 = load i64, ptr %35, align 8
  %478 = add i64 %477, 168
  %479 = inttoptr i64 %478 to ptr
  %480 = load i64, ptr %479, align 8
  %481 = sub nsw i64 %476, %480
  store i64 %481, ptr %55, align 8
  %482 = load i64, ptr %35, align 8
  %483 = load i64, ptr %37, align 8
  %484 = load i64, ptr %57, align 8
  %485 = icmp eq i64 %483, 0
  br i1 %485, label %486, label %492
486:
  %487 = load i64, ptr %63, align 8
  store i64 %484, ptr %59, align 8
  store i64 %487, ptr %61, align 8
  %488 = add i64 %482, 344
  %489 = inttoptr i64 %488 to ptr
  %490 = load i64, ptr %489, align 8
  %491 = icmp eq i64 %490, 0
  br i1 %491, label %516, label %497
492:
  store i64 %483, ptr %59, align 8
  store i64 %484, ptr %61, align 8
  %493 = add i64 %482, 344
  %494 = inttoptr i64 %493 to ptr
  %495 = load i64, ptr %494, align 8
  %496 = icmp eq i64 %495, 0
  br i1 %496, label %516, label %502
497:
  %498 = add i64 %482, 320
  %499 = inttoptr i64 %498 to ptr
  %500 = load i64, ptr %499, align 8
  %501 = shl i64 %500, 2
  br label %511
502:
  %503 = add i64 %482, 320
  %504 = inttoptr i64 %503 to ptr
  %505 = load i64, ptr %504, align 8
  %506 = shl i64 %505, 2
  %507 = add i64 %506, %483
  %508 = inttoptr i64 %507 to ptr
  %509 = load i32, ptr %508, align 4
  %510 = add i32 %509, 2
  br label %511
511:
  %512 = phi i64 [ %501, %497 ], [ %506, %502 ]
  %513 = phi i32 [ 3, %497 ], [ %510, %502 ]
  %514 = add i64 %512, %484
  %515 = inttoptr i64 %514 to ptr
  store i32 %513, ptr %515, align 4
  br label %516
516:
  store i64 1, ptr %65, align 8
  store i64 0, ptr %67, align 8
  store i64 0, ptr %69, align 8
  store i64 0, ptr %20, align 8
  store i64 0, ptr %71, align 8
  store i64 0, ptr %73, align 8
  store i64 0, ptr %75, align 8
  %517 = add i64 %482, 400
  %518 = inttoptr i64 %517 to ptr
  %519 = load i64, ptr %518, align 8
  %520 = icmp slt i64 %519, 1
  br i1 %520, label %796, label %521
521:
  %522 = phi i64 [ %523, %521 ], [ 0, %516 ]
  %523 = add nuw nsw i64 %522, 1
  %524 = shl i64 %522, 3
  %525 = load i64, ptr %77, align 8
  %526 = add i64 %525, %524
  %527 = inttoptr i64 %526 to ptr
  store i64 0, ptr %527, align 8
  %528 = icmp eq i64 %523, %519
  br i1 %528, label %796, label %521
529:
  store i64 0, ptr %49, align 8
  %530 = load i64, ptr %51, align 8
  store i64 %530, ptr %53, align 8
  %531 = load i64, ptr %35, align 8
  %532 = add i64 %531, 168
  %533 = inttoptr i64 %532 to ptr
  %534 = load i64, ptr %533, align 8
  %535 = sub nsw i64 %476, %534
  store i64 %535, ptr %55, align 8
  %536 = load i64, ptr %35, align 8
  %537 = load i64, ptr %37, align 8
  %538 = load i64, ptr %57, align 8
  %539 = icmp eq i64 %537, 0
  br i1 %539, label %540, label %546
540:
  %541 = load i64, ptr %63, align 8
  store i64 %538, ptr %59, align 8
  store i64 %541, ptr %61, align 8
  %542 = add i64 %536, 344
  %543 = inttoptr i64 %542 to ptr
  %544 = load i64, ptr %543, align 8
  %545 = icmp eq i64 %544, 0
  br i1 %545, label %570, label %551
546:
  store i64 %537, ptr %59, align 8
  store i64 %538, ptr %61, align 8
  %547 = add i64 %536, 344
  %548 = inttoptr i64 %547 to ptr
  %549 = load i64, ptr %548, align 8
  %550 = icmp eq i64 %549, 0
  br i1 %550, label %570, label %556
551:
  %552 = add i64 %536, 320
  %553 = inttoptr i64 %552 to ptr
  %554 = load i64, ptr %553, align 8
  %555 = shl i64 %554, 2
  br label %565
556:
  %557 = add i64 %536, 320
  %558 = inttoptr i64 %557 to ptr
  %559 = load i64, ptr %558, align 8
  %560 = shl i64 %559, 2
  %561 = add i64 %560, %537
  %562 = inttoptr i64 %561 to ptr
  %563 = load i32, ptr %562, align 4
  %564 = add i32 %563, 2
  br label %565
565:
  %566 = phi i64 [ %555, %551 ], [ %560, %556 ]
  %567 = phi i32 [ 3, %551 ], [ %564, %556 ]
  %568 = add i64 %566, %538
  %569 = inttoptr i64 %568 to ptr
  store i32 %567, ptr %569, align 4
  br label %570
570:
  store i64 1, ptr %65, align 8
  store i64 0, ptr %67, align 8
  store i64 0, ptr %69, align 8
  store i64 0, ptr %20, align 8
  store i64 0, ptr %71, align 8
  store i64 0, ptr %73, align 8
  store i64 0, ptr %75, align 8
  %571 = add i64 %536, 400
  %572 = inttoptr i64 %571 to ptr
  %573 = load i64, ptr %572, align 8
  %574 = icmp slt i64 %573, 1
  br i1 %574, label %807, label %575
575:
  %576 = phi i64 [ %577, %575 ], [ 0, %570 ]
  %577 = add nuw nsw i64 %576, 1
  %578 = shl i64 %576, 3
  %579 = load i64, ptr %77, align 8
  %580 = add i64 %579, %578
  %581 = inttoptr i64 %580 to ptr
  store i64 0, ptr %581, align 8
  %582 = icmp eq i64 %577, %573
  br i1 %582, label %807, label %575
583:
  %584 = load i64, ptr %47, align 8
  %585 = icmp eq i64 %584, 0
  br i1 %585, label %724, label %586
586:
  store i64 0, ptr %47, align 8
  %587 = add i64 %409, 336
  %588 = inttoptr i64 %587 to ptr
  %589 = load i64, ptr %588, align 8
  %590 = icmp eq i64 %589, 0
  br i1 %590, label %724, label %591
591:
  %592 = load i64, ptr %49, align 8
  %593 = icmp eq i64 %592, 0
  br i1 %593, label %594, label %724
594:
  %595 = load i64, ptr %69, align 8
  %596 = tail call i64 @llvm.smin.i64(i64 %408, i64 %595)
  %597 = load i64, ptr %35, align 8
  %598 = add i64 %597, 336
  %599 = inttoptr i64 %598 to ptr
  %600 = load i64, ptr %599, align 8
  %601 = add i64 %597, 328
  %602 = inttoptr i64 %601 to ptr
  %603 = load i64, ptr %602, align 8
  %604 = add i64 %603, %600
  %605 = shl i64 %604, 3
  %606 = load i64, ptr %53, align 8
  %607 = add nuw i64 %596, 31
  %608 = lshr i64 %607, 5
  %609 = icmp slt i64 %596, 1
  %610 = icmp eq i64 %608, 0
  %611 = select i1 %609, i1 true, i1 %610
  br i1 %611, label %724, label %612
612:
  %613 = shl nsw i64 %600, 3
  %614 = add i64 %613, %407
  %615 = add i64 %597, 368
  %616 = inttoptr i64 %615 to ptr
  %617 = add i64 %597, 312
  %618 = inttoptr i64 %617 to ptr
  %619 = add i64 %597, 360
  %620 = inttoptr i64 %619 to ptr
  %621 = add i64 %597, 352
  %622 = inttoptr i64 %621 to ptr
  %623 = add i64 %597, 320
  %624 = inttoptr i64 %623 to ptr
  br label %689
625:
  %626 = load i64, ptr %618, align 8
  %627 = load i64, ptr %620, align 8
  %628 = or i64 %627, %626
  %629 = load i64, ptr %622, align 8
  %630 = inttoptr i64 %629 to ptr
  %631 = tail call i64 %630(i64 %2, i64 %697, i64 %605, i64 %695, i64 %628)
  %632 = load i64, ptr %624, align 8
  %633 = shl i64 %632, 2
  %634 = add i64 %633, 8
  br label %635
635:
  %636 = phi i64 [ %634, %625 ], [ %605, %689 ]
  %637 = phi i64 [ %631, %625 ], [ %697, %689 ]
  %638 = icmp slt i64 %694, 1
  br i1 %638, label %687, label %700
639:
  %640 = add i64 %710, 432
  %641 = inttoptr i64 %640 to ptr
  %642 = load i64, ptr %641, align 8
  %643 = icmp slt i64 %642, 1
  br i1 %643, label %722, label %662
644:
  %645 = load i64, ptr %63, align 8
  store i64 %706, ptr %59, align 8
  store i64 %645, ptr %61, align 8
  %646 = load i64, ptr %53, align 8
  %647 = add i64 %710, 312
  %648 = inttoptr i64 %647 to ptr
  %649 = load i64, ptr %648, align 8
  %650 = load i64, ptr %79, align 8
  %651 = inttoptr i64 %650 to ptr
  %652 = tail call i64 %651(i64 %2, i64 %649)
  %653 = load i64, ptr %49, align 8
  %654 = icmp eq i64 %653, 0
  br i1 %654, label %655, label %661
655:
  %656 = load i64, ptr %53, align 8
  %657 = sub nsw i64 %656, %646
  %658 = freeze i64 %657
  %659 = ashr i64 %658, 2
  %660 = icmp slt i64 %659, 1
  br i1 %660, label %661, label %677
661:
  store i64 %646, ptr %53, align 8
  br label %722
662:
  %663 = phi i64 [ %664, %662 ], [ 0, %639 ]
  %664 = add nuw nsw i64 %663, 1
  %665 = shl i64 %663, 3
  %666 = add i64 %665, %720
  %667 = inttoptr i64 %666 to ptr
  %668 = load i64, ptr %667, align 8
  %669 = shl i64 %668, 2
  %670 = add i64 %669, %706
  %671 = inttoptr i64 %670 to ptr
  %672 = load i32, ptr %671, align 4
  %673 = shl i64 %663, 2
  %674 = add i64 %673, %709
  %675 = inttoptr i64 %674 to ptr
  store i32 %672, ptr %675, align 4
  %676 = icmp eq i64 %642, %664
  br i1 %676, label %722, label %662
677:
  %678 = phi i64 [ %679, %677 ], [ 0, %655 ]
  %679 = add nuw nsw i64 %678, 1
  %680 = shl i64 %678, 2
  %681 = add i64 %680, %646
  %682 = inttoptr i64 %681 to ptr
  %683 = load i32, ptr %682, align 4
  %684 = add i64 %680, %709
  %685 = inttoptr i64 %684 to ptr
  store i32 %683, ptr %685, align 4
  %686 = icmp eq i64 %679, %659
  br i1 %686, label %661, label %677
687:
  store i64 %606, ptr %53, align 8
  %688 = icmp sgt i64 %690, 1
  br i1 %688, label %689, label %724
689:
  %690 = phi i64 [ %608, %612 ], [ %692, %687 ]
  %691 = phi i64 [ 0, %612 ], [ %693, %687 ]
  %692 = add nsw i64 %690, -1
  %693 = add nuw i64 %691, 32
  %694 = sub nsw i64 %596, %691
  %695 = tail call i64 @llvm.smin.i64(i64 %694, i64 32)
  %696 = mul nsw i64 %691, %605
  %697 = add i64 %614, %696
  %698 = load i64, ptr %616, align 8
  %699 = icmp eq i64 %698, 0
  br i1 %699, label %635, label %625
700:
  %701 = phi i64 [ %703, %722 ], [ %695, %635 ]
  %702 = phi i64 [ %704, %722 ], [ 0, %635 ]
  %703 = add nsw i64 %701, -1
  %704 = add nuw nsw i64 %702, 1
  %705 = mul nsw i64 %702, %636
  %706 = add nsw i64 %705, %637
  %707 = add nuw nsw i64 %702, %691
  %708 = mul nsw i64 %707, %605
  %709 = add nsw i64 %708, %407
  %710 = load i64, ptr %35, align 8
  %711 = add i64 %710, 336
  %712 = inttoptr i64 %711 to ptr
  %713 = load i64, ptr %712, align 8
  %714 = shl i64 %713, 3
  %715 = add i64 %709, -8
  %716 = add i64 %715, %714
  %717 = inttoptr i64 %716 to ptr
  store i64 0, ptr %717, align 8
  %718 = add i64 %710, 424
  %719 = inttoptr i64 %718 to ptr
  %720 = load i64, ptr %719, align 8
  %721 = icmp eq i64 %720, 0
  br i1 %721, label %644, label %639
722:
  %723 = icmp samesign ugt i64 %701, 1
  br i1 %723, label %700, label %687
724:
  %725 = load i64, ptr %49, align 8
  %726 = icmp ne i64 %725, 0
  %727 = and i64 %725, 4
  %728 = icmp eq i64 %727, 0
  %729 = and i1 %726, %728
  br i1 %729, label %730, label %156
730:
  %731 = add i64 %409, 64
  %732 = inttoptr i64 %731 to ptr
  %733 = load i64, ptr %732, align 8
  %734 = icmp eq i64 %733, 0
  br i1 %734, label %735, label %155
735:
  store i64 0, ptr %49, align 8
  %736 = load i64, ptr %51, align 8
  store i64 %736, ptr %53, align 8
  %737 = load i64, ptr %35, align 8
  %738 = add i64 %737, 168
  %739 = inttoptr i64 %738 to ptr
  %740 = load i64, ptr %739, align 8
  %741 = sub nsw i64 %476, %740
  store i64 %741, ptr %55, align 8
  %742 = load i64, ptr %35, align 8
  %743 = load i64, ptr %37, align 8
  %744 = load i64, ptr %57, align 8
  %745 = icmp eq i64 %743, 0
  br i1 %745, label %746, label %752
746:
  %747 = load i64, ptr %63, align 8
  store i64 %744, ptr %59, align 8
  store i64 %747, ptr %61, align 8
  %748 = add i64 %742, 344
  %749 = inttoptr i64 %748 to ptr
  %750 = load i64, ptr %749, align 8
  %751 = icmp eq i64 %750, 0
  br i1 %751, label %776, label %757
752:
  store i64 %743, ptr %59, align 8
  store i64 %744, ptr %61, align 8
  %753 = add i64 %742, 344
  %754 = inttoptr i64 %753 to ptr
  %755 = load i64, ptr %754, align 8
  %756 = icmp eq i64 %755, 0
  br i1 %756, label %776, label %762
757:
  %758 = add i64 %742, 320
  %759 = inttoptr i64 %758 to ptr
  %760 = load i64, ptr %759, align 8
  %761 = shl i64 %760, 2
  br label %771
762:
  %763 = add i64 %742, 320
  %764 = inttoptr i64 %763 to ptr
  %765 = load i64, ptr %764, align 8
  %766 = shl i64 %765, 2
  %767 = add i64 %766, %743
  %768 = inttoptr i64 %767 to ptr
  %769 = load i32, ptr %768, align 4
  %770 = add i32 %769, 2
  br label %771
771:
  %772 = phi i64 [ %761, %757 ], [ %766, %762 ]
  %773 = phi i32 [ 3, %757 ], [ %770, %762 ]
  %774 = add i64 %772, %744
  %775 = inttoptr i64 %774 to ptr
  store i32 %773, ptr %775, align 4
  br label %776
776:
  store i64 1, ptr %65, align 8
  store i64 0, ptr %67, align 8
  store i64 0, ptr %69, align 8
  store i64 0, ptr %20, align 8
  store i64 0, ptr %71, align 8
  store i64 0, ptr %73, align 8
  store i64 0, ptr %75, align 8
  %777 = add i64 %742, 400
  %778 = inttoptr i64 %777 to ptr
  %779 = load i64, ptr %778, align 8
  %780 = icmp slt i64 %779, 1
  br i1 %780, label %819, label %781
781:
  %782 = phi i64 [ %783, %781 ], [ 0, %776 ]
  %783 = add nuw nsw i64 %782, 1
  %784 = shl i64 %782, 3
  %785 = load i64, ptr %77, align 8
  %786 = add i64 %785, %784
  %787 = inttoptr i64 %786 to ptr
  store i64 0, ptr %787, align 8
  %788 = icmp eq i64 %783, %779
  br i1 %788, label %819, label %781
789:
  %790 = add i64 %409, 448
  %791 = inttoptr i64 %790 to ptr
  %792 = load i64, ptr %791, align 8
  store i64 %792, ptr %47, align 8
  %793 = add i64 %409, 440
  %794 = inttoptr i64 %793 to ptr
  %795 = load i64, ptr %794, align 8
  br label %471
796:
  %797 = select i1 %411, i64 256, i64 264
  %798 = add i64 %797, %409
  %799 = inttoptr i64 %798 to ptr
  %800 = load i64, ptr %799, align 8
  %801 = load i64, ptr %79, align 8
  %802 = inttoptr i64 %801 to ptr
  %803 = tail call i64 %802(i64 %2, i64 %800)
  store i64 0, ptr %81, align 8
  %804 = load i64, ptr %49, align 8
  %805 = and i64 %804, 8
  %806 = icmp eq i64 %805, 0
  br i1 %806, label %583, label %529
807:
  %808 = load i64, ptr %83, align 8
  %809 = load i64, ptr %35, align 8
  %810 = add i64 %809, 224
  %811 = inttoptr i64 %810 to ptr
  %812 = load i64, ptr %811, align 8
  store i64 %812, ptr %83, align 8
  %813 = add i64 %409, 264
  %814 = inttoptr i64 %813 to ptr
  %815 = load i64, ptr %814, align 8
  %816 = load i64, ptr %79, align 8
  %817 = inttoptr i64 %816 to ptr
  %818 = tail call i64 %817(i64 %2, i64 %815)
  store i64 %808, ptr %83, align 8
  br label %583
819:
  store i64 2, ptr %49, align 8
  %820 = add i64 %409, 248
  %821 = inttoptr i64 %820 to ptr
  %822 = load i64, ptr %821, align 8
  %823 = inttoptr i64 %822 to ptr
  %824 = tail call i64 %823(i64 %2)
  %825 = load i64, ptr %49, align 8
  %826 = and i64 %825, 3
  %827 = icmp eq i64 %826, 0
  br i1 %827, label %156, label %155
828:
  unreachable
829:
  %830 = load i64, ptr %14, align 8
  %831 = load i64, ptr %28, align 8
  %832 = icmp eq i64 %830, %831
  br i1 %832, label %387, label %329
833:
  %834 = phi i64 [ 1, %4 ], [ 1, %387 ], [ 1, %8 ], [ 1, %389 ], [ 1, %156 ], [ 3, %104 ], [ 4, %161 ]
  ret i64 %834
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
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
