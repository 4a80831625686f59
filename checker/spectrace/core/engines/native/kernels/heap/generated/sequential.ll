; made from b15feafe82af0cdea04540d72ed6af7b28a54bfd8ce0c03cae67ac597461abe0
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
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
  %116 = phi i64 [ %154, %115 ], [ -7046029254386353131, %112 ]
  %117 = phi i64 [ %155, %115 ], [ 0, %112 ]
  %118 = shl nsw i64 %117, 3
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
  %149 = xor i64 %148, %116
  %150 = zext i64 %149 to i128
  %151 = mul nuw i128 %150, 15485907386658061715
  %152 = lshr i128 %151, 64
  %153 = xor i128 %152, %151
  %154 = trunc i128 %153 to i64
  %155 = add nuw nsw i64 %117, 12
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
  br i1 %14, label %15, label %540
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
  %69 = icmp sgt i64 %54, 6
  br i1 %69, label %70, label %103
70:
  %71 = phi i64 [ %79, %70 ], [ 4, %15 ]
  %72 = phi i64 [ %71, %70 ], [ 0, %15 ]
  %73 = shl nsw i64 %72, 3
  %74 = add nsw i64 %73, %24
  %75 = add nsw i64 %73, %68
  %76 = inttoptr i64 %74 to ptr
  %77 = load <4 x i64>, ptr %76, align 8
  %78 = inttoptr i64 %75 to ptr
  store <4 x i64> %77, ptr %78, align 8
  %79 = add nuw nsw i64 %71, 4
  %80 = icmp sgt i64 %79, %54
  br i1 %80, label %81, label %70
81:
  %82 = and i64 %54, 2
  %83 = icmp eq i64 %82, 0
  br i1 %83, label %92, label %84
84:
  %85 = shl nsw i64 %71, 3
  %86 = add nsw i64 %85, %24
  %87 = add nsw i64 %85, %68
  %88 = inttoptr i64 %86 to ptr
  %89 = load <2 x i64>, ptr %88, align 8
  %90 = inttoptr i64 %87 to ptr
  store <2 x i64> %89, ptr %90, align 8
  %91 = or disjoint i64 %71, 2
  br label %92
92:
  %93 = phi i64 [ %91, %84 ], [ %71, %81 ]
  %94 = and i64 %54, 1
  %95 = icmp eq i64 %94, 0
  br i1 %95, label %107, label %96
96:
  %97 = shl i64 %93, 3
  %98 = add i64 %97, %24
  %99 = inttoptr i64 %98 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = add i64 %97, %68
  %102 = inttoptr i64 %101 to ptr
  store i64 %100, ptr %102, align 8
  br label %107
103:
  %104 = tail call i64 @llvm.smax.i64(i64 %54, i64 0)
  %105 = shl nuw nsw i64 %104, 1
  %106 = icmp slt i64 %54, 1
  br i1 %106, label %522, label %178
107:
  %108 = tail call i64 @llvm.usub.sat.i64(i64 %54, i64 12)
  %109 = icmp samesign ugt i64 %54, 12
  br i1 %109, label %110, label %143
110:
  %111 = phi i64 [ %141, %110 ], [ 0, %107 ]
  %112 = phi i64 [ %140, %110 ], [ 0, %107 ]
  %113 = shl nsw i64 %111, 3
  %114 = add nsw i64 %113, %24
  %115 = add nsw i64 %113, %47
  %116 = inttoptr i64 %114 to ptr
  %117 = load <4 x i64>, ptr %116, align 8
  %118 = add i64 %114, 32
  %119 = inttoptr i64 %118 to ptr
  %120 = load <4 x i64>, ptr %119, align 8
  %121 = add i64 %114, 64
  %122 = inttoptr i64 %121 to ptr
  %123 = load <4 x i64>, ptr %122, align 8
  %124 = inttoptr i64 %115 to ptr
  %125 = load <4 x i64>, ptr %124, align 8
  %126 = add i64 %115, 32
  %127 = inttoptr i64 %126 to ptr
  %128 = load <4 x i64>, ptr %127, align 8
  %129 = add i64 %115, 64
  %130 = inttoptr i64 %129 to ptr
  %131 = load <4 x i64>, ptr %130, align 8
  %132 = icmp ne <4 x i64> %117, %125
  %133 = icmp ne <4 x i64> %120, %128
  %134 = or <4 x i1> %132, %133
  %135 = icmp ne <4 x i64> %123, %131
  %136 = or <4 x i1> %134, %135
  %137 = bitcast <4 x i1> %136 to i4
  %138 = icmp ne i4 %137, 0
  %139 = zext i1 %138 to i64
  %140 = or i64 %112, %139
  %141 = add nuw nsw i64 %111, 12
  %142 = icmp samesign ult i64 %141, %108
  br i1 %142, label %110, label %143
143:
  %144 = phi i64 [ 0, %107 ], [ %140, %110 ]
  %145 = shl nsw i64 %108, 3
  %146 = add nsw i64 %145, %24
  %147 = inttoptr i64 %146 to ptr
  %148 = load <4 x i64>, ptr %147, align 8
  %149 = add nsw i64 %145, %47
  %150 = inttoptr i64 %149 to ptr
  %151 = load <4 x i64>, ptr %150, align 8
  %152 = icmp ne <4 x i64> %148, %151
  %153 = sub nsw i64 %54, %108
  %154 = add nsw i64 %153, -4
  %155 = shl i64 %154, 2
  %156 = and i64 %155, -8
  %157 = add i64 %156, %146
  %158 = inttoptr i64 %157 to ptr
  %159 = load <4 x i64>, ptr %158, align 8
  %160 = add i64 %156, %149
  %161 = inttoptr i64 %160 to ptr
  %162 = load <4 x i64>, ptr %161, align 8
  %163 = icmp ne <4 x i64> %159, %162
  %164 = or <4 x i1> %152, %163
  %165 = shl i64 %154, 3
  %166 = add i64 %165, %146
  %167 = inttoptr i64 %166 to ptr
  %168 = load <4 x i64>, ptr %167, align 8
  %169 = add i64 %165, %149
  %170 = inttoptr i64 %169 to ptr
  %171 = load <4 x i64>, ptr %170, align 8
  %172 = icmp ne <4 x i64> %168, %171
  %173 = or <4 x i1> %164, %172
  %174 = bitcast <4 x i1> %173 to i4
  %175 = icmp ne i4 %174, 0
  %176 = zext i1 %175 to i64
  %177 = or i64 %144, %176
  br label %522
178:
  %179 = phi i64 [ %191, %178 ], [ 0, %103 ]
  %180 = phi i64 [ %181, %178 ], [ 0, %103 ]
  %181 = add nuw nsw i64 %180, 1
  %182 = shl i64 %180, 2
  %183 = add i64 %182, %24
  %184 = inttoptr i64 %183 to ptr
  %185 = load i32, ptr %184, align 4
  %186 = add i64 %182, %47
  %187 = inttoptr i64 %186 to ptr
  %188 = load i32, ptr %187, align 4
  %189 = xor i32 %188, %185
  %190 = zext i32 %189 to i64
  %191 = or i64 %179, %190
  %192 = add i64 %182, %68
  %193 = inttoptr i64 %192 to ptr
  store i32 %185, ptr %193, align 4
  %194 = icmp eq i64 %181, %105
  br i1 %194, label %522, label %178
195:
  %196 = add i64 %18, 408
  %197 = inttoptr i64 %196 to ptr
  %198 = load i64, ptr %197, align 8
  %199 = icmp eq i64 %198, 0
  br i1 %199, label %230, label %200
200:
  %201 = add i64 %0, 256
  %202 = inttoptr i64 %201 to ptr
  %203 = load i64, ptr %202, align 8
  %204 = add i64 %0, 272
  %205 = inttoptr i64 %204 to ptr
  %206 = load i64, ptr %205, align 8
  %207 = or i64 %206, %203
  %208 = add i64 %0, 248
  %209 = inttoptr i64 %208 to ptr
  %210 = load i64, ptr %209, align 8
  %211 = or i64 %207, %210
  %212 = icmp eq i64 %211, 0
  br i1 %212, label %213, label %540
213:
  store i64 1, ptr %202, align 8
  %214 = add i64 %18, 288
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = icmp eq i64 %216, 0
  br i1 %217, label %540, label %218
218:
  %219 = add i64 %0, 88
  %220 = inttoptr i64 %219 to ptr
  %221 = load i64, ptr %220, align 8
  %222 = inttoptr i64 %221 to ptr
  %223 = tail call i64 %222(i64 %0, i64 %216)
  %224 = and i64 %223, -257
  %225 = icmp eq i64 %224, 2
  br i1 %225, label %540, label %226
226:
  %227 = load i64, ptr %12, align 8
  %228 = icmp eq i64 %227, 8
  br i1 %228, label %540, label %229
229:
  store i64 2, ptr %12, align 8
  br label %540
230:
  %231 = add i64 %0, 56
  %232 = inttoptr i64 %231 to ptr
  store i64 %24, ptr %232, align 8
  %233 = add i64 %0, 64
  %234 = inttoptr i64 %233 to ptr
  store i64 %27, ptr %234, align 8
  %235 = add i64 %18, 296
  %236 = inttoptr i64 %235 to ptr
  %237 = load i64, ptr %236, align 8
  %238 = icmp eq i64 %237, 0
  br i1 %238, label %253, label %239
239:
  %240 = add i64 %0, 88
  %241 = inttoptr i64 %240 to ptr
  %242 = load i64, ptr %241, align 8
  %243 = inttoptr i64 %242 to ptr
  %244 = tail call i64 %243(i64 %0, i64 %237)
  %245 = and i64 %244, -257
  %246 = icmp eq i64 %245, 2
  br i1 %246, label %251, label %247
247:
  %248 = load i64, ptr %12, align 8
  %249 = icmp eq i64 %248, 8
  br i1 %249, label %251, label %250
250:
  store i64 2, ptr %12, align 8
  br label %251
251:
  %252 = icmp ne i64 %244, 258
  br label %253
253:
  %254 = phi i1 [ %252, %251 ], [ false, %230 ]
  %255 = xor i1 %46, true
  %256 = or i1 %254, %255
  br i1 %256, label %262, label %257
257:
  store i64 %21, ptr %232, align 8
  store i64 %24, ptr %234, align 8
  %258 = add i64 %18, 304
  %259 = inttoptr i64 %258 to ptr
  %260 = load i64, ptr %259, align 8
  %261 = icmp eq i64 %260, 0
  br i1 %261, label %264, label %526
262:
  %263 = or i1 %46, %254
  br i1 %263, label %443, label %264
264:
  %265 = load i64, ptr %17, align 8
  %266 = load i64, ptr %9, align 8
  %267 = add nsw i64 %266, 1
  store i64 %267, ptr %9, align 8
  %268 = load i64, ptr %65, align 8
  %269 = icmp slt i64 %266, %268
  br i1 %269, label %270, label %448
270:
  %271 = add i64 %265, 336
  %272 = inttoptr i64 %271 to ptr
  %273 = load i64, ptr %272, align 8
  %274 = add i64 %265, 328
  %275 = inttoptr i64 %274 to ptr
  %276 = load i64, ptr %275, align 8
  %277 = load i64, ptr %57, align 8
  %278 = shl i64 %266, 3
  %279 = add nsw i64 %276, %273
  %280 = mul nsw i64 %279, %278
  %281 = add nsw i64 %280, %277
  %282 = add i64 %0, 216
  %283 = inttoptr i64 %282 to ptr
  %284 = load i64, ptr %283, align 8
  %285 = icmp eq i64 %284, 0
  br i1 %285, label %290, label %286
286:
  %287 = load i64, ptr %39, align 8
  %288 = add i64 %284, %278
  %289 = inttoptr i64 %288 to ptr
  store i64 %287, ptr %289, align 8
  br label %290
290:
  %291 = icmp eq i64 %273, 0
  br i1 %291, label %448, label %292
292:
  %293 = add i64 %0, 280
  %294 = inttoptr i64 %293 to ptr
  %295 = load i64, ptr %294, align 8
  %296 = icmp eq i64 %295, 0
  br i1 %296, label %297, label %448
297:
  %298 = load i64, ptr %17, align 8
  %299 = add i64 %298, 336
  %300 = inttoptr i64 %299 to ptr
  %301 = load i64, ptr %300, align 8
  %302 = shl i64 %301, 3
  %303 = add i64 %0, 48
  %304 = inttoptr i64 %303 to ptr
  %305 = load i64, ptr %304, align 8
  %306 = add i64 %302, %281
  %307 = add i64 %298, 368
  %308 = inttoptr i64 %307 to ptr
  %309 = add i64 %0, 88
  %310 = inttoptr i64 %309 to ptr
  %311 = load i64, ptr %308, align 8
  %312 = icmp eq i64 %311, 0
  br i1 %312, label %432, label %313
313:
  %314 = add i64 %298, 352
  %315 = inttoptr i64 %314 to ptr
  %316 = add i64 %298, 360
  %317 = inttoptr i64 %316 to ptr
  %318 = add i64 %298, 312
  %319 = inttoptr i64 %318 to ptr
  %320 = add i64 %298, 328
  %321 = inttoptr i64 %320 to ptr
  %322 = load i64, ptr %321, align 8
  %323 = add i64 %322, %301
  %324 = shl i64 %323, 3
  %325 = load i64, ptr %319, align 8
  %326 = load i64, ptr %317, align 8
  %327 = or i64 %326, %325
  %328 = load i64, ptr %315, align 8
  %329 = inttoptr i64 %328 to ptr
  %330 = tail call i64 %329(i64 %0, i64 %306, i64 %324, i64 1, i64 %327)
  %331 = load i64, ptr %17, align 8
  %332 = add i64 %331, 336
  %333 = inttoptr i64 %332 to ptr
  %334 = load i64, ptr %333, align 8
  %335 = shl i64 %334, 3
  br label %432
336:
  %337 = add i64 %434, 312
  %338 = inttoptr i64 %337 to ptr
  %339 = load i64, ptr %338, align 8
  %340 = icmp eq i64 %339, 0
  %341 = add i64 %434, 432
  %342 = inttoptr i64 %341 to ptr
  br i1 %340, label %343, label %381
343:
  %344 = load i64, ptr %342, align 8
  %345 = ashr i64 %344, 1
  %346 = icmp slt i64 %345, 4
  br i1 %346, label %358, label %347
347:
  %348 = phi i64 [ %356, %347 ], [ 4, %343 ]
  %349 = phi i64 [ %348, %347 ], [ 0, %343 ]
  %350 = shl nsw i64 %349, 3
  %351 = add nsw i64 %350, %435
  %352 = add nsw i64 %350, %281
  %353 = inttoptr i64 %351 to ptr
  %354 = load <4 x i64>, ptr %353, align 8
  %355 = inttoptr i64 %352 to ptr
  store <4 x i64> %354, ptr %355, align 8
  %356 = add nuw nsw i64 %348, 4
  %357 = icmp sgt i64 %356, %345
  br i1 %357, label %358, label %347
358:
  %359 = phi i64 [ 0, %343 ], [ %348, %347 ]
  %360 = and i64 %344, 4
  %361 = icmp eq i64 %360, 0
  br i1 %361, label %370, label %362
362:
  %363 = shl nsw i64 %359, 3
  %364 = add nsw i64 %363, %435
  %365 = add nsw i64 %363, %281
  %366 = inttoptr i64 %364 to ptr
  %367 = load <2 x i64>, ptr %366, align 8
  %368 = inttoptr i64 %365 to ptr
  store <2 x i64> %367, ptr %368, align 8
  %369 = or disjoint i64 %359, 2
  br label %370
370:
  %371 = phi i64 [ %369, %362 ], [ %359, %358 ]
  %372 = and i64 %344, 2
  %373 = icmp eq i64 %372, 0
  br i1 %373, label %381, label %374
374:
  %375 = shl i64 %371, 3
  %376 = add i64 %375, %435
  %377 = inttoptr i64 %376 to ptr
  %378 = load i64, ptr %377, align 8
  %379 = add i64 %375, %281
  %380 = inttoptr i64 %379 to ptr
  store i64 %378, ptr %380, align 8
  br label %381
381:
  %382 = phi i64 [ %345, %370 ], [ %345, %374 ], [ 0, %336 ]
  %383 = shl nsw i64 %382, 1
  %384 = load i64, ptr %342, align 8
  %385 = sub i64 %384, %383
  %386 = icmp slt i64 %385, 1
  br i1 %386, label %431, label %404
387:
  %388 = load i64, ptr %26, align 8
  store i64 %435, ptr %232, align 8
  store i64 %388, ptr %234, align 8
  %389 = load i64, ptr %304, align 8
  %390 = add i64 %434, 312
  %391 = inttoptr i64 %390 to ptr
  %392 = load i64, ptr %391, align 8
  %393 = load i64, ptr %310, align 8
  %394 = inttoptr i64 %393 to ptr
  %395 = tail call i64 %394(i64 %0, i64 %392)
  %396 = load i64, ptr %12, align 8
  %397 = icmp eq i64 %396, 0
  br i1 %397, label %398, label %431
398:
  %399 = load i64, ptr %304, align 8
  %400 = sub nsw i64 %399, %389
  %401 = freeze i64 %400
  %402 = ashr i64 %401, 2
  %403 = icmp slt i64 %402, 1
  br i1 %403, label %431, label %421
404:
  %405 = phi i64 [ %407, %404 ], [ %385, %381 ]
  %406 = phi i64 [ %408, %404 ], [ %383, %381 ]
  %407 = add nsw i64 %405, -1
  %408 = add i64 %406, 1
  %409 = shl i64 %406, 3
  %410 = add i64 %409, %441
  %411 = inttoptr i64 %410 to ptr
  %412 = load i64, ptr %411, align 8
  %413 = shl i64 %412, 2
  %414 = add i64 %413, %435
  %415 = inttoptr i64 %414 to ptr
  %416 = load i32, ptr %415, align 4
  %417 = shl i64 %406, 2
  %418 = add i64 %417, %281
  %419 = inttoptr i64 %418 to ptr
  store i32 %416, ptr %419, align 4
  %420 = icmp samesign ugt i64 %405, 1
  br i1 %420, label %404, label %431
421:
  %422 = phi i64 [ %423, %421 ], [ 0, %398 ]
  %423 = add nuw nsw i64 %422, 1
  %424 = shl i64 %422, 2
  %425 = add i64 %424, %389
  %426 = inttoptr i64 %425 to ptr
  %427 = load i32, ptr %426, align 4
  %428 = add i64 %424, %281
  %429 = inttoptr i64 %428 to ptr
  store i32 %427, ptr %429, align 4
  %430 = icmp eq i64 %423, %402
  br i1 %430, label %431, label %421
431:
  store i64 %305, ptr %304, align 8
  br label %448
432:
  %433 = phi i64 [ %335, %313 ], [ %302, %297 ]
  %434 = phi i64 [ %331, %313 ], [ %298, %297 ]
  %435 = phi i64 [ %330, %313 ], [ %306, %297 ]
  %436 = add i64 %281, -8
  %437 = add i64 %436, %433
  %438 = inttoptr i64 %437 to ptr
  store i64 0, ptr %438, align 8
  %439 = add i64 %434, 424
  %440 = inttoptr i64 %439 to ptr
  %441 = load i64, ptr %440, align 8
  %442 = icmp eq i64 %441, 0
  br i1 %442, label %387, label %336
443:
  %444 = add i64 %0, 240
  %445 = inttoptr i64 %444 to ptr
  %446 = load i64, ptr %445, align 8
  %447 = add nsw i64 %446, %30
  store i64 %447, ptr %445, align 8
  br label %448
448:
  %449 = phi i1 [ false, %443 ], [ true, %292 ], [ true, %290 ], [ true, %264 ], [ true, %431 ]
  %450 = add i64 %0, 272
  %451 = inttoptr i64 %450 to ptr
  %452 = load i64, ptr %451, align 8
  %453 = icmp eq i64 %452, 0
  br i1 %453, label %454, label %507
454:
  %455 = add i64 %0, 248
  %456 = inttoptr i64 %455 to ptr
  %457 = load i64, ptr %456, align 8
  %458 = icmp eq i64 %457, 0
  br i1 %458, label %459, label %507
459:
  store i64 %24, ptr %232, align 8
  store i64 %27, ptr %234, align 8
  br i1 %449, label %479, label %460
460:
  %461 = add i64 %18, 272
  %462 = inttoptr i64 %461 to ptr
  %463 = load i64, ptr %462, align 8
  %464 = icmp eq i64 %463, 0
  br i1 %464, label %479, label %465
465:
  %466 = add i64 %0, 88
  %467 = inttoptr i64 %466 to ptr
  %468 = load i64, ptr %467, align 8
  %469 = inttoptr i64 %468 to ptr
  %470 = tail call i64 %469(i64 %0, i64 %463)
  %471 = and i64 %470, -257
  %472 = icmp eq i64 %471, 2
  br i1 %472, label %477, label %473
473:
  %474 = load i64, ptr %12, align 8
  %475 = icmp eq i64 %474, 8
  br i1 %475, label %477, label %476
476:
  store i64 2, ptr %12, align 8
  br label %477
477:
  %478 = icmp eq i64 %470, 258
  br label %479
479:
  %480 = phi i1 [ true, %459 ], [ %478, %477 ], [ true, %460 ]
  br i1 %46, label %481, label %482
481:
  store i64 %21, ptr %232, align 8
  store i64 %24, ptr %234, align 8
  br label %482
482:
  br i1 %480, label %483, label %503
483:
  %484 = select i1 %46, i64 288, i64 280
  %485 = add i64 %484, %18
  %486 = inttoptr i64 %485 to ptr
  %487 = load i64, ptr %486, align 8
  %488 = icmp eq i64 %487, 0
  br i1 %488, label %507, label %489
489:
  %490 = add i64 %0, 88
  %491 = inttoptr i64 %490 to ptr
  %492 = load i64, ptr %491, align 8
  %493 = inttoptr i64 %492 to ptr
  %494 = tail call i64 %493(i64 %0, i64 %487)
  %495 = and i64 %494, -257
  %496 = icmp eq i64 %495, 2
  br i1 %496, label %501, label %497
497:
  %498 = load i64, ptr %12, align 8
  %499 = icmp eq i64 %498, 8
  br i1 %499, label %501, label %500
500:
  store i64 2, ptr %12, align 8
  br label %501
501:
  %502 = icmp eq i64 %494, 258
  br i1 %502, label %507, label %503
503:
  %504 = load i64, ptr %12, align 8
  %505 = icmp eq i64 %504, 0
  br i1 %505, label %506, label %507
506:
  store i64 1, ptr %456, align 8
  br label %507
507:
  br i1 %46, label %508, label %509
508:
  store i64 %21, ptr %232, align 8
  store i64 %24, ptr %234, align 8
  br label %540
509:
  store i64 %24, ptr %232, align 8
  store i64 %27, ptr %234, align 8
  %510 = load i64, ptr %12, align 8
  %511 = icmp eq i64 %510, 0
  br i1 %511, label %512, label %540
512:
  %513 = add i64 %0, 248
  %514 = inttoptr i64 %513 to ptr
  %515 = load i64, ptr %514, align 8
  %516 = icmp eq i64 %515, 0
  br i1 %516, label %517, label %521
517:
  %518 = load i64, ptr %9, align 8
  %519 = load i64, ptr %65, align 8
  %520 = icmp sgt i64 %518, %519
  br i1 %520, label %521, label %540
521:
  store i64 4, ptr %12, align 8
  br label %540
522:
  %523 = phi i64 [ %177, %143 ], [ 0, %103 ], [ %191, %178 ]
  %524 = icmp eq i64 %523, 0
  %525 = and i1 %46, %524
  br i1 %525, label %195, label %230
526:
  %527 = add i64 %0, 88
  %528 = inttoptr i64 %527 to ptr
  %529 = load i64, ptr %528, align 8
  %530 = inttoptr i64 %529 to ptr
  %531 = tail call i64 %530(i64 %0, i64 %260)
  %532 = and i64 %531, -257
  %533 = icmp eq i64 %532, 2
  br i1 %533, label %538, label %534
534:
  %535 = load i64, ptr %12, align 8
  %536 = icmp eq i64 %535, 8
  br i1 %536, label %538, label %537
537:
  store i64 2, ptr %12, align 8
  br label %538
538:
  %539 = icmp eq i64 %531, 258
  br i1 %539, label %264, label %443
540:
  %541 = load i64, ptr %12, align 8
  %542 = and i64 %541, 2
  %543 = icmp eq i64 %542, 0
  br i1 %543, label %545, label %544
544:
  store i64 %10, ptr %9, align 8
  br label %545
545:
  %546 = icmp eq i64 %7, 0
  br i1 %546, label %1240, label %547
547:
  %548 = load i64, ptr %12, align 8
  %549 = icmp eq i64 %548, 0
  br i1 %549, label %550, label %1240
550:
  %551 = load i64, ptr %9, align 8
  %552 = add i64 %0, 208
  %553 = inttoptr i64 %552 to ptr
  %554 = load i64, ptr %553, align 8
  %555 = icmp sgt i64 %551, %554
  br i1 %555, label %556, label %559
556:
  %557 = add i64 %7, 144
  %558 = inttoptr i64 %557 to ptr
  store i64 0, ptr %558, align 8
  store i64 4, ptr %12, align 8
  br label %1240
559:
  %560 = add i64 %7, 64
  %561 = inttoptr i64 %560 to ptr
  %562 = load i64, ptr %561, align 8
  %563 = add i64 %0, 32
  %564 = inttoptr i64 %563 to ptr
  %565 = load i64, ptr %564, align 8
  %566 = add i64 %0, 192
  %567 = inttoptr i64 %566 to ptr
  %568 = load i64, ptr %567, align 8
  %569 = add i64 %0, 176
  %570 = inttoptr i64 %569 to ptr
  %571 = load i64, ptr %570, align 8
  %572 = icmp sgt i64 %551, %10
  %573 = add i64 %562, 120
  %574 = inttoptr i64 %573 to ptr
  %575 = load i64, ptr %574, align 8
  br i1 %572, label %576, label %993
576:
  %577 = add i64 %0, 200
  %578 = inttoptr i64 %577 to ptr
  %579 = load i64, ptr %578, align 8
  %580 = shl i64 %10, 3
  %581 = inttoptr i64 %562 to ptr
  %582 = load i64, ptr %581, align 8
  %583 = mul nsw i64 %582, %580
  %584 = add nsw i64 %583, %579
  %585 = add i64 %562, 96
  %586 = inttoptr i64 %585 to ptr
  %587 = load i64, ptr %586, align 8
  %588 = add i64 %562, 104
  %589 = inttoptr i64 %588 to ptr
  %590 = load i64, ptr %589, align 8
  %591 = add i64 %562, 432
  %592 = inttoptr i64 %591 to ptr
  %593 = load i64, ptr %592, align 8
  %594 = icmp sgt i64 %593, 4
  br i1 %594, label %595, label %686
595:
  %596 = tail call i64 @llvm.usub.sat.i64(i64 %593, i64 12)
  %597 = icmp samesign ult i64 %593, 13
  br i1 %597, label %640, label %598
598:
  %599 = phi i64 [ %638, %598 ], [ 0, %595 ]
  %600 = phi i64 [ %637, %598 ], [ -7046029254386353131, %595 ]
  %601 = shl nsw i64 %599, 3
  %602 = add nsw i64 %601, %584
  %603 = inttoptr i64 %602 to ptr
  %604 = load <8 x i32>, ptr %603, align 8
  %605 = add i64 %602, 32
  %606 = inttoptr i64 %605 to ptr
  %607 = load <8 x i32>, ptr %606, align 8
  %608 = add i64 %602, 64
  %609 = inttoptr i64 %608 to ptr
  %610 = load <8 x i32>, ptr %609, align 8
  %611 = add <8 x i32> %604, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %612 = bitcast <8 x i32> %611 to <4 x i64>
  %613 = bitcast <8 x i32> %611 to <4 x i64>
  %614 = and <4 x i64> %613, splat (i64 4294967295)
  %615 = lshr <4 x i64> %612, splat (i64 32)
  %616 = mul nuw <4 x i64> %614, %615
  %617 = add <8 x i32> %607, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %618 = bitcast <8 x i32> %617 to <4 x i64>
  %619 = bitcast <8 x i32> %617 to <4 x i64>
  %620 = and <4 x i64> %619, splat (i64 4294967295)
  %621 = lshr <4 x i64> %618, splat (i64 32)
  %622 = mul nuw <4 x i64> %620, %621
  %623 = add <8 x i32> %610, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %624 = bitcast <8 x i32> %623 to <4 x i64>
  %625 = bitcast <8 x i32> %623 to <4 x i64>
  %626 = and <4 x i64> %625, splat (i64 4294967295)
  %627 = lshr <4 x i64> %624, splat (i64 32)
  %628 = mul nuw <4 x i64> %626, %627
  %629 = add <4 x i64> %622, %616
  %630 = add <4 x i64> %629, %628
  %631 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %630)
  %632 = xor i64 %631, %600
  %633 = zext i64 %632 to i128
  %634 = mul nuw i128 %633, 15485907386658061715
  %635 = lshr i128 %634, 64
  %636 = xor i128 %635, %634
  %637 = trunc i128 %636 to i64
  %638 = add nuw nsw i64 %599, 12
  %639 = icmp slt i64 %638, %596
  br i1 %639, label %598, label %640
640:
  %641 = phi i64 [ -7046029254386353131, %595 ], [ %637, %598 ]
  %642 = shl nsw i64 %596, 3
  %643 = add nsw i64 %642, %584
  %644 = sub nsw i64 %593, %596
  %645 = inttoptr i64 %643 to ptr
  %646 = load <8 x i32>, ptr %645, align 8
  %647 = shl i64 %644, 2
  %648 = and i64 %647, -8
  %649 = add i64 %643, -16
  %650 = add i64 %649, %648
  %651 = inttoptr i64 %650 to ptr
  %652 = load <8 x i32>, ptr %651, align 8
  %653 = shl i64 %593, 3
  %654 = add i64 %584, -32
  %655 = add i64 %654, %653
  %656 = inttoptr i64 %655 to ptr
  %657 = load <8 x i32>, ptr %656, align 8
  %658 = add <8 x i32> %646, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %659 = bitcast <8 x i32> %658 to <4 x i64>
  %660 = bitcast <8 x i32> %658 to <4 x i64>
  %661 = and <4 x i64> %660, splat (i64 4294967295)
  %662 = lshr <4 x i64> %659, splat (i64 32)
  %663 = mul nuw <4 x i64> %661, %662
  %664 = add <8 x i32> %652, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %665 = bitcast <8 x i32> %664 to <4 x i64>
  %666 = bitcast <8 x i32> %664 to <4 x i64>
  %667 = and <4 x i64> %666, splat (i64 4294967295)
  %668 = lshr <4 x i64> %665, splat (i64 32)
  %669 = mul nuw <4 x i64> %667, %668
  %670 = add <8 x i32> %657, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %671 = bitcast <8 x i32> %670 to <4 x i64>
  %672 = bitcast <8 x i32> %670 to <4 x i64>
  %673 = and <4 x i64> %672, splat (i64 4294967295)
  %674 = lshr <4 x i64> %671, splat (i64 32)
  %675 = mul nuw <4 x i64> %673, %674
  %676 = add <4 x i64> %669, %663
  %677 = add <4 x i64> %676, %675
  %678 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %677)
  %679 = xor i64 %678, %641
  %680 = zext i64 %679 to i128
  %681 = mul nuw i128 %680, 15485907386658061715
  %682 = lshr i128 %681, 64
  %683 = xor i128 %682, %681
  %684 = trunc i128 %683 to i64
  %685 = and i64 %593, 1
  br label %746
686:
  %687 = add nsw i64 %593, -1
  %688 = icmp slt i64 %593, 2
  br i1 %688, label %689, label %714
689:
  %690 = phi i64 [ -7046029254386353131, %714 ], [ -7046029254386353131, %686 ], [ %744, %724 ]
  %691 = and i64 %593, 1
  %692 = icmp eq i64 %691, 0
  br i1 %692, label %699, label %693
693:
  %694 = shl i64 %687, 3
  %695 = add i64 %694, %584
  %696 = inttoptr i64 %695 to ptr
  %697 = load i64, ptr %696, align 8
  %698 = xor i64 %697, %690
  br label %699
699:
  %700 = phi i64 [ %698, %693 ], [ %690, %689 ]
  %701 = lshr i64 %700, 32
  %702 = xor i64 %701, %700
  %703 = mul i64 %702, -2960836687051489901
  %704 = lshr i64 %703, 32
  %705 = xor i64 %704, %703
  %706 = mul i64 %705, -2960836687051489901
  %707 = lshr i64 %706, 32
  %708 = xor i64 %707, %706
  %709 = tail call i64 @llvm.usub.sat.i64(i64 %593, i64 12)
  %710 = shl nsw i64 %709, 3
  %711 = add nsw i64 %710, %584
  %712 = sub nsw i64 %593, %709
  %713 = inttoptr i64 %711 to ptr
  br label %746
714:
  %715 = and i64 %687, -9223372036854775807
  %716 = icmp eq i64 %715, 1
  %717 = icmp ne i64 %593, 2
  %718 = zext i1 %717 to i64
  %719 = zext i1 %716 to i64
  %720 = add nuw nsw i64 %719, %718
  %721 = icmp eq i64 %720, 0
  br i1 %721, label %689, label %722
722:
  %723 = add i64 %584, 8
  br label %724
724:
  %725 = phi i64 [ -7046029254386353131, %722 ], [ %744, %724 ]
  %726 = phi i64 [ 0, %722 ], [ %729, %724 ]
  %727 = phi i64 [ %720, %722 ], [ %728, %724 ]
  %728 = add nsw i64 %727, -1
  %729 = add nuw nsw i64 %726, 2
  %730 = shl i64 %726, 3
  %731 = add i64 %730, %584
  %732 = inttoptr i64 %731 to ptr
  %733 = load i64, ptr %732, align 8
  %734 = xor i64 %733, -2960836687051489901
  %735 = add i64 %723, %730
  %736 = inttoptr i64 %735 to ptr
  %737 = load i64, ptr %736, align 8
  %738 = xor i64 %737, %725
  %739 = zext i64 %734 to i128
  %740 = zext i64 %738 to i128
  %741 = mul nuw i128 %740, %739
  %742 = lshr i128 %741, 64
  %743 = xor i128 %742, %741
  %744 = trunc i128 %743 to i64
  %745 = icmp samesign ugt i64 %727, 1
  br i1 %745, label %724, label %689
746:
  %747 = phi ptr [ %713, %699 ], [ %645, %640 ]
  %748 = phi i64 [ %712, %699 ], [ %644, %640 ]
  %749 = phi i64 [ %711, %699 ], [ %643, %640 ]
  %750 = phi i64 [ %710, %699 ], [ %642, %640 ]
  %751 = phi i64 [ %709, %699 ], [ %596, %640 ]
  %752 = phi i64 [ %691, %699 ], [ %685, %640 ]
  %753 = phi i64 [ %708, %699 ], [ %684, %640 ]
  %754 = or i64 %753, 4294967296
  %755 = add i64 %562, 64
  %756 = inttoptr i64 %755 to ptr
  %757 = load i64, ptr %756, align 8
  %758 = shl i64 64, %590
  %759 = add nsw i64 %758, -1
  %760 = sub nsw i64 64, %590
  %761 = lshr i64 %754, %760
  %762 = shl nsw i64 %761, 6
  %763 = lshr i64 %754, 32
  %764 = trunc nuw i64 %763 to i32
  %765 = insertelement <8 x i32> poison, i32 %764, i64 0
  %766 = shufflevector <8 x i32> %765, <8 x i32> poison, <8 x i32> zeroinitializer
  %767 = shl nsw i64 %582, 3
  %768 = icmp sgt i64 %593, 3
  %769 = and i64 %593, 2
  %770 = icmp eq i64 %769, 0
  %771 = inttoptr i64 %584 to ptr
  %772 = icmp eq i64 %752, 0
  %773 = icmp sgt i64 %751, 0
  %774 = add nsw i64 %748, -4
  %775 = shl i64 %774, 2
  %776 = and i64 %775, -8
  %777 = shl i64 %774, 3
  %778 = add i64 %776, %749
  %779 = inttoptr i64 %778 to ptr
  %780 = add i64 %777, %749
  %781 = inttoptr i64 %780 to ptr
  br label %795
782:
  %783 = add i64 %562, 136
  %784 = inttoptr i64 %783 to ptr
  %785 = load i64, ptr %784, align 8
  %786 = icmp slt i64 %575, %785
  br i1 %786, label %787, label %1103
787:
  %788 = add nsw i64 %575, 1
  store i64 %788, ptr %574, align 8
  %789 = load i64, ptr %756, align 8
  %790 = load i64, ptr %581, align 8
  %791 = shl i64 %575, 3
  %792 = mul i64 %791, %790
  %793 = add nsw i64 %792, %789
  %794 = icmp slt i64 %582, 4
  br i1 %794, label %922, label %911
795:
  %796 = phi i64 [ %762, %746 ], [ %908, %906 ]
  %797 = add nsw i64 %796, %587
  %798 = inttoptr i64 %797 to ptr
  %799 = load <16 x i32>, ptr %798, align 64
  %800 = shufflevector <16 x i32> %799, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %801 = icmp eq <8 x i32> %800, %766
  %802 = bitcast <8 x i1> %801 to i8
  %803 = icmp eq i8 %802, 0
  br i1 %803, label %902, label %804
804:
  %805 = zext i8 %802 to i64
  br label %806
806:
  %807 = phi i64 [ %900, %898 ], [ %805, %804 ]
  %808 = tail call i64 @llvm.cttz.i64(i64 %807, i1 true)
  %809 = shl nuw nsw i64 %808, 3
  %810 = add i64 %809, %797
  %811 = inttoptr i64 %810 to ptr
  %812 = load i64, ptr %811, align 8
  %813 = and i64 %812, 4294967295
  %814 = add nsw i64 %813, -1
  %815 = mul nsw i64 %767, %814
  %816 = add nsw i64 %815, %757
  br i1 %768, label %817, label %874
817:
  br i1 %773, label %818, label %851
818:
  %819 = phi i64 [ %849, %818 ], [ 0, %817 ]
  %820 = phi i64 [ %848, %818 ], [ 0, %817 ]
  %821 = shl nsw i64 %819, 3
  %822 = add nsw i64 %821, %816
  %823 = add nsw i64 %821, %584
  %824 = inttoptr i64 %822 to ptr
  %825 = load <4 x i64>, ptr %824, align 8
  %826 = add i64 %822, 32
  %827 = inttoptr i64 %826 to ptr
  %828 = load <4 x i64>, ptr %827, align 8
  %829 = add i64 %822, 64
  %830 = inttoptr i64 %829 to ptr
  %831 = load <4 x i64>, ptr %830, align 8
  %832 = inttoptr i64 %823 to ptr
  %833 = load <4 x i64>, ptr %832, align 8
  %834 = add i64 %823, 32
  %835 = inttoptr i64 %834 to ptr
  %836 = load <4 x i64>, ptr %835, align 8
  %837 = add i64 %823, 64
  %838 = inttoptr i64 %837 to ptr
  %839 = load <4 x i64>, ptr %838, align 8
  %840 = icmp ne <4 x i64> %825, %833
  %841 = icmp ne <4 x i64> %828, %836
  %842 = or <4 x i1> %840, %841
  %843 = icmp ne <4 x i64> %831, %839
  %844 = or <4 x i1> %842, %843
  %845 = bitcast <4 x i1> %844 to i4
  %846 = icmp ne i4 %845, 0
  %847 = zext i1 %846 to i64
  %848 = or i64 %820, %847
  %849 = add nuw nsw i64 %819, 12
  %850 = icmp slt i64 %849, %751
  br i1 %850, label %818, label %851
851:
  %852 = phi i64 [ 0, %817 ], [ %848, %818 ]
  %853 = add nsw i64 %816, %750
  %854 = inttoptr i64 %853 to ptr
  %855 = load <4 x i64>, ptr %854, align 8
  %856 = add i64 %853, %776
  %857 = inttoptr i64 %856 to ptr
  %858 = load <4 x i64>, ptr %857, align 8
  %859 = add i64 %853, %777
  %860 = inttoptr i64 %859 to ptr
  %861 = load <4 x i64>, ptr %860, align 8
  %862 = load <4 x i64>, ptr %747, align 8
  %863 = load <4 x i64>, ptr %779, align 8
  %864 = load <4 x i64>, ptr %781, align 8
  %865 = icmp ne <4 x i64> %855, %862
  %866 = icmp ne <4 x i64> %858, %863
  %867 = or <4 x i1> %865, %866
  %868 = icmp ne <4 x i64> %861, %864
  %869 = or <4 x i1> %867, %868
  %870 = bitcast <4 x i1> %869 to i4
  %871 = icmp ne i4 %870, 0
  %872 = zext i1 %871 to i64
  %873 = or i64 %852, %872
  br label %895
874:
  br i1 %770, label %882, label %875
875:
  %876 = inttoptr i64 %816 to ptr
  %877 = load <2 x i64>, ptr %876, align 8
  %878 = load <2 x i64>, ptr %771, align 8
  %879 = icmp ne <2 x i64> %877, %878
  %880 = bitcast <2 x i1> %879 to i2
  %881 = zext i2 %880 to i64
  br label %882
882:
  %883 = phi i64 [ %881, %875 ], [ 0, %874 ]
  %884 = phi i64 [ 16, %875 ], [ 0, %874 ]
  br i1 %772, label %895, label %885
885:
  %886 = add i64 %884, %816
  %887 = inttoptr i64 %886 to ptr
  %888 = load i64, ptr %887, align 8
  %889 = add i64 %884, %584
  %890 = inttoptr i64 %889 to ptr
  %891 = load i64, ptr %890, align 8
  %892 = icmp ne i64 %888, %891
  %893 = zext i1 %892 to i64
  %894 = or i64 %883, %893
  br label %895
895:
  %896 = phi i64 [ %873, %851 ], [ %894, %885 ], [ %883, %882 ]
  %897 = icmp eq i64 %896, 0
  br i1 %897, label %909, label %898
898:
  %899 = add nsw i64 %807, -1
  %900 = and i64 %899, %807
  %901 = icmp eq i64 %900, 0
  br i1 %901, label %902, label %806
902:
  %903 = icmp eq <8 x i32> %800, zeroinitializer
  %904 = bitcast <8 x i1> %903 to i8
  %905 = icmp eq i8 %904, 0
  br i1 %905, label %906, label %782
906:
  %907 = add nsw i64 %796, 64
  %908 = and i64 %907, %759
  br label %795
909:
  %910 = icmp eq i64 %813, 0
  br i1 %910, label %782, label %1103
911:
  %912 = phi i64 [ %920, %911 ], [ 4, %787 ]
  %913 = phi i64 [ %912, %911 ], [ 0, %787 ]
  %914 = shl nsw i64 %913, 3
  %915 = add nsw i64 %914, %584
  %916 = add nsw i64 %914, %793
  %917 = inttoptr i64 %915 to ptr
  %918 = load <4 x i64>, ptr %917, align 8
  %919 = inttoptr i64 %916 to ptr
  store <4 x i64> %918, ptr %919, align 8
  %920 = add nuw nsw i64 %912, 4
  %921 = icmp sgt i64 %920, %582
  br i1 %921, label %922, label %911
922:
  %923 = phi i64 [ 0, %787 ], [ %912, %911 ]
  %924 = and i64 %582, 2
  %925 = icmp eq i64 %924, 0
  br i1 %925, label %934, label %926
926:
  %927 = shl nsw i64 %923, 3
  %928 = add nsw i64 %927, %584
  %929 = add nsw i64 %927, %793
  %930 = inttoptr i64 %928 to ptr
  %931 = load <2 x i64>, ptr %930, align 8
  %932 = inttoptr i64 %929 to ptr
  store <2 x i64> %931, ptr %932, align 8
  %933 = or disjoint i64 %923, 2
  br label %934
934:
  %935 = phi i64 [ %933, %926 ], [ %923, %922 ]
  %936 = and i64 %582, 1
  %937 = icmp eq i64 %936, 0
  br i1 %937, label %945, label %938
938:
  %939 = shl i64 %935, 3
  %940 = add i64 %939, %584
  %941 = inttoptr i64 %940 to ptr
  %942 = load i64, ptr %941, align 8
  %943 = add i64 %939, %793
  %944 = inttoptr i64 %943 to ptr
  store i64 %942, ptr %944, align 8
  br label %945
945:
  %946 = add i64 %562, 88
  %947 = inttoptr i64 %946 to ptr
  %948 = load i64, ptr %947, align 8
  %949 = add i64 %562, 168
  %950 = inttoptr i64 %949 to ptr
  %951 = load i64, ptr %950, align 8
  %952 = trunc i64 %951 to i32
  %953 = shl i64 %575, 2
  %954 = add i64 %948, %953
  %955 = inttoptr i64 %954 to ptr
  store i32 %952, ptr %955, align 4
  %956 = and i64 %754, -4294967296
  %957 = or i64 %956, %788
  %958 = lshr i64 %957, %760
  %959 = shl nsw i64 %958, 6
  %960 = add nsw i64 %959, %587
  %961 = inttoptr i64 %960 to ptr
  %962 = load <16 x i32>, ptr %961, align 64
  %963 = shufflevector <16 x i32> %962, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %964 = icmp eq <8 x i32> %963, zeroinitializer
  %965 = bitcast <8 x i1> %964 to i8
  %966 = icmp eq i8 %965, 0
  br i1 %966, label %967, label %980
967:
  %968 = phi i64 [ %976, %967 ], [ 0, %945 ]
  %969 = phi i64 [ %971, %967 ], [ %959, %945 ]
  %970 = add nsw i64 %969, 64
  %971 = and i64 %970, %759
  %972 = add nsw i64 %971, %587
  %973 = inttoptr i64 %972 to ptr
  %974 = load <16 x i32>, ptr %973, align 64
  %975 = shufflevector <16 x i32> %974, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %976 = add nuw nsw i64 %968, 1
  %977 = icmp eq <8 x i32> %975, zeroinitializer
  %978 = bitcast <8 x i1> %977 to i8
  %979 = icmp eq i8 %978, 0
  br i1 %979, label %967, label %980
980:
  %981 = phi i64 [ %960, %945 ], [ %972, %967 ]
  %982 = phi i64 [ 0, %945 ], [ %976, %967 ]
  %983 = phi i8 [ %965, %945 ], [ %978, %967 ]
  %984 = tail call i8 @llvm.cttz.i8(i8 %983, i1 true)
  %985 = shl nuw nsw i8 %984, 3
  %986 = zext nneg i8 %985 to i64
  %987 = add i64 %981, %986
  %988 = inttoptr i64 %987 to ptr
  store i64 %957, ptr %988, align 8
  %989 = add i64 %562, 152
  %990 = inttoptr i64 %989 to ptr
  %991 = load i64, ptr %990, align 8
  %992 = tail call i64 @llvm.smax.i64(i64 %991, i64 %982)
  store i64 %992, ptr %990, align 8
  br label %1103
993:
  %994 = phi i64 [ %575, %559 ], [ %1104, %1103 ], [ %1104, %1155 ], [ %1104, %1151 ]
  %995 = icmp slt i64 %994, 0
  br i1 %995, label %996, label %999
996:
  %997 = add i64 %7, 144
  %998 = inttoptr i64 %997 to ptr
  store i64 4, ptr %998, align 8
  store i64 4, ptr %12, align 8
  br label %1240
999:
  %1000 = icmp eq i64 %994, %575
  br i1 %1000, label %1001, label %1085
1001:
  %1002 = load i64, ptr %561, align 8
  %1003 = add i64 %1002, 120
  %1004 = inttoptr i64 %1003 to ptr
  %1005 = load i64, ptr %1004, align 8
  %1006 = add i64 %1002, 184
  %1007 = inttoptr i64 %1006 to ptr
  %1008 = load i64, ptr %1007, align 8
  %1009 = add nsw i64 %1008, 1
  %1010 = add i64 %7, 112
  %1011 = inttoptr i64 %1010 to ptr
  %1012 = load i64, ptr %1011, align 8
  %1013 = icmp sgt i64 %1005, %1012
  %1014 = zext i1 %1013 to i64
  %1015 = add nsw i64 %1009, %1014
  %1016 = add i64 %7, 104
  %1017 = inttoptr i64 %1016 to ptr
  %1018 = load i64, ptr %1017, align 8
  %1019 = add i64 %0, 232
  %1020 = inttoptr i64 %1019 to ptr
  %1021 = load i64, ptr %1020, align 8
  %1022 = add nsw i64 %1021, %1018
  %1023 = add i64 %7, 120
  %1024 = inttoptr i64 %1023 to ptr
  %1025 = load i64, ptr %1024, align 8
  %1026 = tail call i64 @llvm.smax.i64(i64 %1025, i64 %1015)
  %1027 = add i64 %7, 96
  %1028 = inttoptr i64 %1027 to ptr
  %1029 = load i64, ptr %1028, align 8
  %1030 = sub nsw i64 %1005, %1029
  %1031 = add i64 %7, 32
  br label %1034
1032:
  %1033 = icmp eq i64 %1036, 4
  br i1 %1033, label %1163, label %1034
1034:
  %1035 = phi i64 [ 0, %1001 ], [ %1036, %1032 ]
  %1036 = add nuw nsw i64 %1035, 1
  switch i64 %1035, label %1162 [
    i64 0, label %1037
    i64 3, label %1048
    i64 1, label %1046
    i64 2, label %1047
  ]
1037:
  %1038 = phi i64 [ %1026, %1048 ], [ %1005, %1046 ], [ %1030, %1047 ], [ %1022, %1034 ]
  %1039 = shl nuw nsw i64 %1035, 3
  %1040 = add i64 %1039, %7
  %1041 = inttoptr i64 %1040 to ptr
  store i64 %1038, ptr %1041, align 8
  %1042 = add i64 %1031, %1039
  %1043 = inttoptr i64 %1042 to ptr
  %1044 = load i64, ptr %1043, align 8
  %1045 = icmp eq i64 %1044, 0
  br i1 %1045, label %1032, label %1049
1046:
  br label %1037
1047:
  br label %1037
1048:
  br label %1037
1049:
  %1050 = shl i64 %1038, 1
  %1051 = and i64 %1050, 4294967294
  %1052 = or disjoint i64 %1051, 1
  %1053 = load i64, ptr %3, align 8
  %1054 = icmp slt i64 %1038, 1073741824
  %1055 = select i1 %1054, i64 %1052, i64 0
  %1056 = shl i64 %1044, 3
  %1057 = add i64 %1053, %1056
  %1058 = inttoptr i64 %1057 to ptr
  store i64 %1055, ptr %1058, align 8
  br label %1032
1059:
  %1060 = icmp eq i64 %568, 0
  br i1 %1060, label %1061, label %1092
1061:
  %1062 = add i64 %565, 280
  %1063 = inttoptr i64 %1062 to ptr
  %1064 = load i64, ptr %1063, align 8
  %1065 = icmp eq i64 %1064, 0
  br i1 %1065, label %1240, label %1066
1066:
  %1067 = add i64 %0, 88
  %1068 = inttoptr i64 %1067 to ptr
  %1069 = load i64, ptr %1068, align 8
  %1070 = inttoptr i64 %1069 to ptr
  %1071 = tail call i64 %1070(i64 %0, i64 %1064)
  %1072 = and i64 %1071, -257
  %1073 = icmp eq i64 %1072, 2
  br i1 %1073, label %1078, label %1074
1074:
  %1075 = load i64, ptr %12, align 8
  %1076 = icmp eq i64 %1075, 8
  br i1 %1076, label %1078, label %1077
1077:
  store i64 2, ptr %12, align 8
  br label %1078
1078:
  %1079 = icmp eq i64 %1071, 258
  br i1 %1079, label %1240, label %1080
1080:
  %1081 = add i64 %7, 144
  %1082 = inttoptr i64 %1081 to ptr
  br i1 %572, label %1083, label %1084
1083:
  store i64 5, ptr %1082, align 8
  store i64 4, ptr %12, align 8
  br label %1240
1084:
  store i64 6, ptr %1082, align 8
  store i64 4, ptr %12, align 8
  br label %1240
1085:
  %1086 = icmp eq i64 %568, 0
  br i1 %1086, label %1240, label %1087
1087:
  %1088 = add i64 %0, 56
  %1089 = inttoptr i64 %1088 to ptr
  %1090 = add i64 %0, 64
  %1091 = inttoptr i64 %1090 to ptr
  br label %1092
1092:
  %1093 = phi ptr [ %1091, %1087 ], [ %1170, %1059 ]
  %1094 = phi ptr [ %1089, %1087 ], [ %1168, %1059 ]
  store i64 %568, ptr %1094, align 8
  store i64 %571, ptr %1093, align 8
  %1095 = load i64, ptr %564, align 8
  %1096 = add i64 %1095, 288
  %1097 = inttoptr i64 %1096 to ptr
  %1098 = load i64, ptr %1097, align 8
  %1099 = icmp eq i64 %1098, 0
  br i1 %1099, label %1240, label %1207
1100:
  %1101 = add i64 %7, 144
  %1102 = inttoptr i64 %1101 to ptr
  store i64 6, ptr %1102, align 8
  store i64 4, ptr %12, align 8
  br label %1240
1103:
  %1104 = phi i64 [ %575, %980 ], [ -1, %782 ], [ %814, %909 ]
  %1105 = add i64 %7, 136
  %1106 = inttoptr i64 %1105 to ptr
  %1107 = load i64, ptr %1106, align 8
  %1108 = icmp eq i64 %1107, 0
  br i1 %1108, label %993, label %1109
1109:
  %1110 = add i64 %7, 128
  %1111 = inttoptr i64 %1110 to ptr
  %1112 = load i64, ptr %1111, align 8
  %1113 = add i64 %580, 8
  %1114 = mul i64 %1107, %1113
  %1115 = add nsw i64 %1112, %1114
  %1116 = load i64, ptr %561, align 8
  %1117 = add i64 %1116, 168
  %1118 = inttoptr i64 %1117 to ptr
  %1119 = load i64, ptr %1118, align 8
  %1120 = trunc i64 %1119 to i32
  %1121 = inttoptr i64 %1115 to ptr
  store i32 %1120, ptr %1121, align 4
  %1122 = trunc i64 %1104 to i32
  %1123 = add i64 %1115, 4
  %1124 = inttoptr i64 %1123 to ptr
  store i32 %1122, ptr %1124, align 4
  %1125 = add nsw i64 %1115, 8
  %1126 = add nsw i64 %1107, -1
  %1127 = icmp sgt i64 %1107, 4
  br i1 %1127, label %1128, label %1139
1128:
  %1129 = phi i64 [ %1137, %1128 ], [ 4, %1109 ]
  %1130 = phi i64 [ %1129, %1128 ], [ 0, %1109 ]
  %1131 = shl nsw i64 %1130, 3
  %1132 = add nsw i64 %1131, %571
  %1133 = add nsw i64 %1131, %1125
  %1134 = inttoptr i64 %1132 to ptr
  %1135 = load <4 x i64>, ptr %1134, align 8
  %1136 = inttoptr i64 %1133 to ptr
  store <4 x i64> %1135, ptr %1136, align 8
  %1137 = add nuw nsw i64 %1129, 4
  %1138 = icmp slt i64 %1137, %1107
  br i1 %1138, label %1128, label %1139
1139:
  %1140 = phi i64 [ 0, %1109 ], [ %1129, %1128 ]
  %1141 = and i64 %1126, 2
  %1142 = icmp eq i64 %1141, 0
  br i1 %1142, label %1151, label %1143
1143:
  %1144 = shl nsw i64 %1140, 3
  %1145 = add nsw i64 %1144, %571
  %1146 = add nsw i64 %1144, %1125
  %1147 = inttoptr i64 %1145 to ptr
  %1148 = load <2 x i64>, ptr %1147, align 8
  %1149 = inttoptr i64 %1146 to ptr
  store <2 x i64> %1148, ptr %1149, align 8
  %1150 = or disjoint i64 %1140, 2
  br label %1151
1151:
  %1152 = phi i64 [ %1150, %1143 ], [ %1140, %1139 ]
  %1153 = and i64 %1126, 1
  %1154 = icmp eq i64 %1153, 0
  br i1 %1154, label %993, label %1155
1155:
  %1156 = shl i64 %1152, 3
  %1157 = add i64 %1156, %571
  %1158 = inttoptr i64 %1157 to ptr
  %1159 = load i64, ptr %1158, align 8
  %1160 = add i64 %1156, %1125
  %1161 = inttoptr i64 %1160 to ptr
  store i64 %1159, ptr %1161, align 8
  br label %993
1162:
  unreachable
1163:
  %1164 = add i64 %0, 184
  %1165 = inttoptr i64 %1164 to ptr
  %1166 = load i64, ptr %1165, align 8
  %1167 = add i64 %0, 56
  %1168 = inttoptr i64 %1167 to ptr
  store i64 %571, ptr %1168, align 8
  %1169 = add i64 %0, 64
  %1170 = inttoptr i64 %1169 to ptr
  store i64 %1166, ptr %1170, align 8
  %1171 = load i64, ptr %564, align 8
  %1172 = add i64 %1171, 272
  %1173 = inttoptr i64 %1172 to ptr
  %1174 = load i64, ptr %1173, align 8
  %1175 = icmp eq i64 %1174, 0
  br i1 %1175, label %1059, label %1176
1176:
  %1177 = add i64 %0, 88
  %1178 = inttoptr i64 %1177 to ptr
  %1179 = load i64, ptr %1178, align 8
  %1180 = inttoptr i64 %1179 to ptr
  %1181 = tail call i64 %1180(i64 %0, i64 %1174)
  %1182 = and i64 %1181, -257
  %1183 = icmp eq i64 %1182, 2
  br i1 %1183, label %1188, label %1184
1184:
  %1185 = load i64, ptr %12, align 8
  %1186 = icmp eq i64 %1185, 8
  br i1 %1186, label %1188, label %1187
1187:
  store i64 2, ptr %12, align 8
  br label %1188
1188:
  %1189 = icmp eq i64 %1181, 258
  br i1 %1189, label %1059, label %1190
1190:
  %1191 = load i64, ptr %12, align 8
  %1192 = icmp eq i64 %1191, 0
  br i1 %1192, label %1193, label %1080
1193:
  %1194 = add i64 %7, 80
  %1195 = inttoptr i64 %1194 to ptr
  %1196 = load i64, ptr %1195, align 8
  %1197 = icmp eq i64 %1196, 0
  br i1 %1197, label %1080, label %1198
1198:
  %1199 = load i64, ptr %561, align 8
  %1200 = add i64 %1199, 168
  %1201 = inttoptr i64 %1200 to ptr
  %1202 = load i64, ptr %1201, align 8
  %1203 = load i64, ptr %1020, align 8
  %1204 = add nsw i64 %1203, -1
  %1205 = inttoptr i64 %1196 to ptr
  %1206 = tail call i64 %1205(i64 %1202, i64 %1204, i64 34)
  br label %1059
1207:
  %1208 = add i64 %0, 88
  %1209 = inttoptr i64 %1208 to ptr
  %1210 = load i64, ptr %1209, align 8
  %1211 = inttoptr i64 %1210 to ptr
  %1212 = tail call i64 %1211(i64 %0, i64 %1098)
  %1213 = and i64 %1212, -257
  %1214 = icmp eq i64 %1213, 2
  br i1 %1214, label %1219, label %1215
1215:
  %1216 = load i64, ptr %12, align 8
  %1217 = icmp eq i64 %1216, 8
  br i1 %1217, label %1219, label %1218
1218:
  store i64 2, ptr %12, align 8
  br label %1219
1219:
  %1220 = icmp eq i64 %1212, 258
  br i1 %1220, label %1240, label %1221
1221:
  %1222 = load i64, ptr %12, align 8
  %1223 = icmp eq i64 %1222, 0
  br i1 %1223, label %1224, label %1100
1224:
  %1225 = add i64 %7, 80
  %1226 = inttoptr i64 %1225 to ptr
  %1227 = load i64, ptr %1226, align 8
  %1228 = icmp eq i64 %1227, 0
  br i1 %1228, label %1100, label %1229
1229:
  %1230 = load i64, ptr %561, align 8
  %1231 = add i64 %1230, 168
  %1232 = inttoptr i64 %1231 to ptr
  %1233 = load i64, ptr %1232, align 8
  %1234 = add i64 %0, 232
  %1235 = inttoptr i64 %1234 to ptr
  %1236 = load i64, ptr %1235, align 8
  %1237 = add nsw i64 %1236, -1
  %1238 = inttoptr i64 %1227 to ptr
  %1239 = tail call i64 %1238(i64 %1233, i64 %1237, i64 36)
  br label %1240
1240:
  ret i64 0
}
declare ptr @llvm.frameaddress.p0(i32 immarg)
define i64 @explore(ptr %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = getelementptr i8, ptr %0, i64 368
  %6 = load i64, ptr %5, align 8
  %7 = icmp sgt i64 %6, 0
  br i1 %7, label %8, label %895
8:
  %9 = add i64 %3, 144
  %10 = inttoptr i64 %9 to ptr
  %11 = getelementptr i8, ptr %0, i64 120
  %12 = getelementptr i8, ptr %0, i64 232
  %13 = getelementptr i8, ptr %0, i64 128
  %14 = add i64 %3, 112
  %15 = inttoptr i64 %14 to ptr
  %16 = add i64 %2, 232
  %17 = inttoptr i64 %16 to ptr
  %18 = add i64 %3, 64
  %19 = inttoptr i64 %18 to ptr
  %20 = add i64 %3, 104
  %21 = inttoptr i64 %20 to ptr
  %22 = add i64 %3, 120
  %23 = inttoptr i64 %22 to ptr
  %24 = add i64 %3, 96
  %25 = inttoptr i64 %24 to ptr
  %26 = add i64 %3, 32
  %27 = add i64 %2, 512
  %28 = inttoptr i64 %27 to ptr
  %29 = getelementptr i8, ptr %0, i64 168
  %30 = getelementptr i8, ptr %0, i64 224
  %31 = add i64 %2, 32
  %32 = inttoptr i64 %31 to ptr
  %33 = add i64 %2, 192
  %34 = inttoptr i64 %33 to ptr
  %35 = add i64 %2, 200
  %36 = inttoptr i64 %35 to ptr
  %37 = add i64 %2, 208
  %38 = inttoptr i64 %37 to ptr
  %39 = add i64 %2, 400
  %40 = inttoptr i64 %39 to ptr
  %41 = add i64 %2, 392
  %42 = inttoptr i64 %41 to ptr
  %43 = add i64 %2, 280
  %44 = inttoptr i64 %43 to ptr
  %45 = add i64 %2, 40
  %46 = inttoptr i64 %45 to ptr
  %47 = add i64 %2, 112
  %48 = inttoptr i64 %47 to ptr
  %49 = add i64 %2, 48
  %50 = inttoptr i64 %49 to ptr
  %51 = add i64 %2, 128
  %52 = inttoptr i64 %51 to ptr
  %53 = add i64 %2, 176
  %54 = inttoptr i64 %53 to ptr
  %55 = add i64 %2, 56
  %56 = inttoptr i64 %55 to ptr
  %57 = add i64 %2, 64
  %58 = inttoptr i64 %57 to ptr
  %59 = add i64 %2, 184
  %60 = inttoptr i64 %59 to ptr
  %61 = add i64 %2, 72
  %62 = inttoptr i64 %61 to ptr
  %63 = add i64 %2, 80
  %64 = inttoptr i64 %63 to ptr
  %65 = add i64 %2, 224
  %66 = inttoptr i64 %65 to ptr
  %67 = add i64 %2, 240
  %68 = inttoptr i64 %67 to ptr
  %69 = add i64 %2, 248
  %70 = inttoptr i64 %69 to ptr
  %71 = add i64 %2, 256
  %72 = inttoptr i64 %71 to ptr
  %73 = add i64 %2, 264
  %74 = inttoptr i64 %73 to ptr
  %75 = add i64 %2, 88
  %76 = inttoptr i64 %75 to ptr
  %77 = add i64 %2, 288
  %78 = inttoptr i64 %77 to ptr
  %79 = add i64 %2, 384
  %80 = inttoptr i64 %79 to ptr
  %81 = getelementptr i8, ptr %0, i64 392
  %82 = add i64 %3, 24
  %83 = inttoptr i64 %82 to ptr
  %84 = getelementptr i8, ptr %0, i64 360
  %85 = getelementptr i8, ptr %0, i64 336
  %86 = getelementptr i8, ptr %0, i64 384
  %87 = getelementptr i8, ptr %0, i64 328
  %88 = add i64 %3, 136
  %89 = inttoptr i64 %88 to ptr
  %90 = add i64 %3, 128
  %91 = inttoptr i64 %90 to ptr
  %92 = getelementptr i8, ptr %0, i64 48
  %93 = add i64 %3, 88
  %94 = inttoptr i64 %93 to ptr
  %95 = getelementptr i8, ptr %0, i64 88
  %96 = add i64 %3, 72
  %97 = inttoptr i64 %96 to ptr
  %98 = getelementptr i8, ptr %0, i64 184
  %99 = getelementptr i8, ptr %0, i64 176
  %100 = getelementptr i8, ptr %0, i64 192
  %101 = load i64, ptr %10, align 8
  br label %102
102:
  %103 = phi i64 [ %101, %8 ], [ %387, %386 ]
  %104 = icmp eq i64 %103, 0
  br i1 %104, label %105, label %895
105:
  %106 = load i64, ptr %11, align 8
  %107 = load i64, ptr %12, align 8
  %108 = add nsw i64 %107, %106
  %109 = load i64, ptr %13, align 8
  %110 = icmp sgt i64 %108, %109
  br i1 %110, label %895, label %111
111:
  store i64 %106, ptr %15, align 8
  store i64 0, ptr %17, align 8
  %112 = load i64, ptr %19, align 8
  %113 = add i64 %112, 120
  %114 = inttoptr i64 %113 to ptr
  %115 = load i64, ptr %114, align 8
  %116 = add i64 %112, 184
  %117 = inttoptr i64 %116 to ptr
  %118 = load i64, ptr %117, align 8
  %119 = add nsw i64 %118, 1
  %120 = load i64, ptr %15, align 8
  %121 = icmp sgt i64 %115, %120
  %122 = zext i1 %121 to i64
  %123 = add nsw i64 %119, %122
  %124 = load i64, ptr %21, align 8
  %125 = load i64, ptr %23, align 8
  %126 = tail call i64 @llvm.smax.i64(i64 %125, i64 %123)
  %127 = load i64, ptr %25, align 8
  %128 = sub nsw i64 %115, %127
  br label %131
129:
  %130 = icmp eq i64 %133, 4
  br i1 %130, label %391, label %131
131:
  %132 = phi i64 [ 0, %111 ], [ %133, %129 ]
  %133 = add nuw nsw i64 %132, 1
  switch i64 %132, label %390 [
    i64 0, label %134
    i64 3, label %145
    i64 1, label %143
    i64 2, label %144
  ]
134:
  %135 = phi i64 [ %126, %145 ], [ %115, %143 ], [ %128, %144 ], [ %124, %131 ]
  %136 = shl nuw nsw i64 %132, 3
  %137 = add i64 %136, %3
  %138 = inttoptr i64 %137 to ptr
  store i64 %135, ptr %138, align 8
  %139 = add i64 %136, %26
  %140 = inttoptr i64 %139 to ptr
  %141 = load i64, ptr %140, align 8
  %142 = icmp eq i64 %141, 0
  br i1 %142, label %129, label %146
143:
  br label %134
144:
  br label %134
145:
  br label %134
146:
  %147 = shl i64 %135, 1
  %148 = and i64 %147, 4294967294
  %149 = or disjoint i64 %148, 1
  %150 = load i64, ptr %28, align 8
  %151 = icmp slt i64 %135, 1073741824
  %152 = select i1 %151, i64 %149, i64 0
  %153 = shl i64 %141, 3
  %154 = add i64 %150, %153
  %155 = inttoptr i64 %154 to ptr
  store i64 %152, ptr %155, align 8
  br label %129
156:
  store i64 7, ptr %10, align 8
  br label %157
157:
  %158 = load i64, ptr %81, align 8
  %159 = inttoptr i64 %158 to ptr
  %160 = load i64, ptr %159, align 8
  %161 = icmp eq i64 %160, 0
  br i1 %161, label %162, label %895
162:
  %163 = load i64, ptr %66, align 8
  %164 = load i64, ptr %12, align 8
  %165 = icmp sgt i64 %163, %164
  br i1 %165, label %895, label %166
166:
  %167 = load i64, ptr %17, align 8
  %168 = load i64, ptr %74, align 8
  %169 = load i64, ptr %19, align 8
  %170 = add i64 %169, 120
  %171 = inttoptr i64 %170 to ptr
  %172 = load i64, ptr %171, align 8
  %173 = add i64 %169, 184
  %174 = inttoptr i64 %173 to ptr
  %175 = load i64, ptr %174, align 8
  %176 = add nsw i64 %175, 1
  %177 = load i64, ptr %15, align 8
  %178 = icmp sgt i64 %172, %177
  %179 = zext i1 %178 to i64
  %180 = add nsw i64 %176, %179
  %181 = load i64, ptr %21, align 8
  %182 = add nsw i64 %181, %167
  %183 = load i64, ptr %23, align 8
  %184 = tail call i64 @llvm.smax.i64(i64 %183, i64 %180)
  %185 = load i64, ptr %25, align 8
  %186 = sub nsw i64 %172, %185
  br label %189
187:
  %188 = icmp eq i64 %191, 4
  br i1 %188, label %301, label %189
189:
  %190 = phi i64 [ 0, %166 ], [ %191, %187 ]
  %191 = add nuw nsw i64 %190, 1
  switch i64 %190, label %890 [
    i64 0, label %192
    i64 3, label %203
    i64 1, label %201
    i64 2, label %202
  ]
192:
  %193 = phi i64 [ %184, %203 ], [ %172, %201 ], [ %186, %202 ], [ %182, %189 ]
  %194 = shl nuw nsw i64 %190, 3
  %195 = add i64 %194, %3
  %196 = inttoptr i64 %195 to ptr
  store i64 %193, ptr %196, align 8
  %197 = add i64 %194, %26
  %198 = inttoptr i64 %197 to ptr
  %199 = load i64, ptr %198, align 8
  %200 = icmp eq i64 %199, 0
  br i1 %200, label %187, label %204
201:
  br label %192
202:
  br label %192
203:
  br label %192
204:
  %205 = shl i64 %193, 1
  %206 = and i64 %205, 4294967294
  %207 = or disjoint i64 %206, 1
  %208 = load i64, ptr %28, align 8
  %209 = icmp slt i64 %193, 1073741824
  %210 = select i1 %209, i64 %207, i64 0
  %211 = shl i64 %199, 3
  %212 = add i64 %208, %211
  %213 = inttoptr i64 %212 to ptr
  store i64 %210, ptr %213, align 8
  br label %187
214:
  %215 = load i64, ptr %84, align 8
  %216 = add nsw i64 %215, %167
  store i64 %216, ptr %84, align 8
  %217 = load i64, ptr %85, align 8
  %218 = load i64, ptr %68, align 8
  %219 = inttoptr i64 %217 to ptr
  %220 = load i64, ptr %219, align 8
  %221 = add nsw i64 %220, %218
  store i64 %221, ptr %219, align 8
  %222 = load i64, ptr %86, align 8
  %223 = icmp slt i64 %222, 1
  br i1 %223, label %224, label %317
224:
  %225 = load i64, ptr %34, align 8
  %226 = load i64, ptr %89, align 8
  %227 = icmp eq i64 %226, 0
  br i1 %227, label %277, label %228
228:
  %229 = load i64, ptr %29, align 8
  %230 = load i64, ptr %91, align 8
  %231 = load i64, ptr %19, align 8
  %232 = add i64 %231, 168
  %233 = inttoptr i64 %232 to ptr
  %234 = load i64, ptr %233, align 8
  %235 = trunc i64 %234 to i32
  %236 = inttoptr i64 %230 to ptr
  store i32 %235, ptr %236, align 4
  %237 = trunc i64 %229 to i32
  %238 = add i64 %230, 4
  %239 = inttoptr i64 %238 to ptr
  store i32 %237, ptr %239, align 4
  %240 = add nsw i64 %230, 8
  %241 = add nsw i64 %226, -1
  %242 = icmp sgt i64 %226, 4
  br i1 %242, label %243, label %254
243:
  %244 = phi i64 [ %252, %243 ], [ 4, %228 ]
  %245 = phi i64 [ %244, %243 ], [ 0, %228 ]
  %246 = shl nsw i64 %245, 3
  %247 = add nsw i64 %246, %225
  %248 = add nsw i64 %246, %240
  %249 = inttoptr i64 %247 to ptr
  %250 = load <4 x i64>, ptr %249, align 8
  %251 = inttoptr i64 %248 to ptr
  store <4 x i64> %250, ptr %251, align 8
  %252 = add nuw nsw i64 %244, 4
  %253 = icmp slt i64 %252, %226
  br i1 %253, label %243, label %254
254:
  %255 = phi i64 [ 0, %228 ], [ %244, %243 ]
  %256 = and i64 %241, 2
  %257 = icmp eq i64 %256, 0
  br i1 %257, label %266, label %258
258:
  %259 = shl nsw i64 %255, 3
  %260 = add nsw i64 %259, %225
  %261 = add nsw i64 %259, %240
  %262 = inttoptr i64 %260 to ptr
  %263 = load <2 x i64>, ptr %262, align 8
  %264 = inttoptr i64 %261 to ptr
  store <2 x i64> %263, ptr %264, align 8
  %265 = or disjoint i64 %255, 2
  br label %266
266:
  %267 = phi i64 [ %265, %258 ], [ %255, %254 ]
  %268 = and i64 %241, 1
  %269 = icmp eq i64 %268, 0
  br i1 %269, label %277, label %270
270:
  %271 = shl i64 %267, 3
  %272 = add i64 %271, %225
  %273 = inttoptr i64 %272 to ptr
  %274 = load i64, ptr %273, align 8
  %275 = add i64 %271, %240
  %276 = inttoptr i64 %275 to ptr
  store i64 %274, ptr %276, align 8
  br label %277
277:
  %278 = load i64, ptr %89, align 8
  %279 = shl nsw i64 %278, 3
  %280 = load i64, ptr %66, align 8
  %281 = add nsw i64 %280, 1
  %282 = mul nsw i64 %279, %281
  %283 = load i64, ptr %91, align 8
  %284 = add nsw i64 %282, %283
  store i64 %284, ptr %91, align 8
  %285 = icmp eq i64 %167, 0
  br i1 %285, label %286, label %290
286:
  %287 = load i64, ptr %92, align 8
  %288 = icmp eq i64 %287, 0
  %289 = select i1 %288, i64 0, i64 8
  br label %290
290:
  %291 = phi i64 [ %289, %286 ], [ 0, %277 ]
  %292 = icmp eq i64 %314, 0
  br i1 %292, label %293, label %386
293:
  %294 = load i64, ptr %94, align 8
  %295 = shl nsw i64 %294, 1
  %296 = icmp eq i64 %294, 0
  %297 = select i1 %296, i64 %291, i64 %295
  br label %298
298:
  %299 = phi i64 [ %314, %301 ], [ %297, %293 ]
  %300 = icmp eq i64 %299, 0
  br i1 %300, label %891, label %386
301:
  %302 = load i64, ptr %83, align 8
  store i64 %302, ptr %23, align 8
  %303 = inttoptr i64 %168 to ptr
  %304 = load i64, ptr %303, align 8
  %305 = load i64, ptr %29, align 8
  %306 = icmp slt i64 %305, 0
  %307 = select i1 %306, i64 0, i64 %304
  %308 = load i64, ptr %21, align 8
  %309 = add i64 %308, %167
  %310 = add i64 %309, %307
  store i64 %310, ptr %21, align 8
  %311 = load i64, ptr %5, align 8
  %312 = xor i64 %167, -1
  %313 = add i64 %311, %312
  store i64 %313, ptr %5, align 8
  %314 = load i64, ptr %10, align 8
  %315 = load i64, ptr %29, align 8
  %316 = icmp sgt i64 %315, -1
  br i1 %316, label %214, label %298
317:
  %318 = phi i64 [ %319, %317 ], [ 0, %214 ]
  %319 = add nuw nsw i64 %318, 1
  %320 = shl i64 %318, 3
  %321 = load i64, ptr %87, align 8
  %322 = add i64 %320, %168
  %323 = inttoptr i64 %322 to ptr
  %324 = load i64, ptr %323, align 8
  %325 = add i64 %321, %320
  %326 = inttoptr i64 %325 to ptr
  %327 = load i64, ptr %326, align 8
  %328 = add nsw i64 %327, %324
  store i64 %328, ptr %326, align 8
  %329 = icmp eq i64 %222, %319
  br i1 %329, label %224, label %317
330:
  %331 = load i64, ptr %29, align 8
  %332 = load i64, ptr %95, align 8
  %333 = load i64, ptr %97, align 8
  %334 = icmp eq i64 %333, 0
  br i1 %334, label %335, label %341
335:
  %336 = add nsw i64 %331, 1
  %337 = load i64, ptr %99, align 8
  %338 = icmp eq i64 %336, %337
  %339 = load i64, ptr %98, align 8
  br i1 %338, label %340, label %378
340:
  store i64 %892, ptr %99, align 8
  br label %374
341:
  %342 = load i64, ptr %15, align 8
  %343 = icmp sgt i64 %892, %342
  br i1 %343, label %356, label %344
344:
  %345 = add nsw i64 %331, -1
  %346 = shl i64 %345, 2
  %347 = add i64 %346, %332
  %348 = inttoptr i64 %347 to ptr
  %349 = load i32, ptr %348, align 4
  %350 = shl i64 %331, 2
  %351 = add i64 %350, %332
  %352 = inttoptr i64 %351 to ptr
  %353 = load i32, ptr %352, align 4
  %354 = icmp eq i32 %349, %353
  %355 = load i64, ptr %98, align 8
  br i1 %354, label %378, label %359
356:
  %357 = add nsw i64 %892, -1
  %358 = load i64, ptr %98, align 8
  br label %374
359:
  %360 = phi i64 [ %363, %359 ], [ %355, %344 ]
  %361 = phi i32 [ %372, %359 ], [ %353, %344 ]
  %362 = zext i32 %361 to i64
  %363 = add nsw i64 %360, -1
  store i64 %363, ptr %98, align 8
  %364 = add nsw i64 %362, -1
  %365 = shl nsw i64 %364, 2
  %366 = add i64 %365, %332
  %367 = inttoptr i64 %366 to ptr
  %368 = load i32, ptr %367, align 4
  %369 = shl nuw nsw i64 %362, 2
  %370 = add i64 %369, %332
  %371 = inttoptr i64 %370 to ptr
  %372 = load i32, ptr %371, align 4
  %373 = icmp eq i32 %368, %372
  br i1 %373, label %378, label %359
374:
  %375 = phi i64 [ %339, %340 ], [ %358, %356 ]
  %376 = phi i64 [ %336, %340 ], [ %357, %356 ]
  %377 = add nsw i64 %375, 1
  store i64 %377, ptr %98, align 8
  br label %378
378:
  %379 = phi i64 [ %355, %344 ], [ %339, %335 ], [ %377, %374 ], [ %363, %359 ]
  %380 = phi i64 [ %345, %344 ], [ %336, %335 ], [ %376, %374 ], [ %364, %359 ]
  store i64 %380, ptr %29, align 8
  %381 = load i64, ptr %100, align 8
  %382 = icmp sgt i64 %379, %381
  br i1 %382, label %386, label %383
383:
  %384 = load i64, ptr %25, align 8
  %385 = add nsw i64 %384, 1
  store i64 %385, ptr %25, align 8
  br label %386
386:
  %387 = phi i64 [ 1, %891 ], [ 0, %383 ], [ 3, %378 ], [ %299, %298 ], [ %314, %290 ]
  store i64 %387, ptr %10, align 8
  %388 = load i64, ptr %5, align 8
  %389 = icmp sgt i64 %388, 0
  br i1 %389, label %102, label %895
390:
  unreachable
391:
  %392 = load i64, ptr %19, align 8
  %393 = add i64 %392, 64
  %394 = inttoptr i64 %393 to ptr
  %395 = load i64, ptr %394, align 8
  %396 = inttoptr i64 %392 to ptr
  %397 = load i64, ptr %396, align 8
  %398 = shl nsw i64 %397, 3
  %399 = load i64, ptr %29, align 8
  %400 = mul nsw i64 %398, %399
  %401 = add nsw i64 %400, %395
  %402 = icmp slt i64 %399, 0
  %403 = load i64, ptr %30, align 8
  %404 = load i64, ptr %12, align 8
  %405 = load i64, ptr %32, align 8
  %406 = icmp eq i64 %401, 0
  %407 = select i1 %402, i1 true, i1 %406
  br i1 %407, label %408, label %409
408:
  store i64 0, ptr %34, align 8
  store i64 %403, ptr %36, align 8
  br label %467
409:
  %410 = add i64 %405, 336
  %411 = inttoptr i64 %410 to ptr
  %412 = load i64, ptr %411, align 8
  %413 = shl nsw i64 %412, 3
  %414 = add nsw i64 %413, %401
  store i64 %414, ptr %34, align 8
  store i64 %403, ptr %36, align 8
  store i64 %404, ptr %38, align 8
  %415 = load i64, ptr %34, align 8
  %416 = load i64, ptr %40, align 8
  %417 = add nsw i64 %416, 1
  store i64 %417, ptr %40, align 8
  %418 = icmp slt i64 %416, 256
  %419 = urem i64 %416, 61
  %420 = icmp eq i64 %419, 0
  %421 = or i1 %418, %420
  br i1 %421, label %422, label %851
422:
  %423 = load i64, ptr %32, align 8
  %424 = add i64 %423, 328
  %425 = inttoptr i64 %424 to ptr
  %426 = load i64, ptr %425, align 8
  %427 = load i64, ptr %42, align 8
  %428 = shl i64 %416, 3
  %429 = and i64 %428, 2040
  %430 = mul i64 %426, %429
  %431 = add nsw i64 %430, %427
  %432 = icmp slt i64 %426, 4
  br i1 %432, label %444, label %433
433:
  %434 = phi i64 [ %442, %433 ], [ 4, %422 ]
  %435 = phi i64 [ %434, %433 ], [ 0, %422 ]
  %436 = shl nsw i64 %435, 3
  %437 = add nsw i64 %436, %415
  %438 = add nsw i64 %436, %431
  %439 = inttoptr i64 %437 to ptr
  %440 = load <4 x i64>, ptr %439, align 8
  %441 = inttoptr i64 %438 to ptr
  store <4 x i64> %440, ptr %441, align 8
  %442 = add nuw nsw i64 %434, 4
  %443 = icmp sgt i64 %442, %426
  br i1 %443, label %444, label %433
444:
  %445 = phi i64 [ 0, %422 ], [ %434, %433 ]
  %446 = and i64 %426, 2
  %447 = icmp eq i64 %446, 0
  br i1 %447, label %456, label %448
448:
  %449 = shl nsw i64 %445, 3
  %450 = add nsw i64 %449, %415
  %451 = add nsw i64 %449, %431
  %452 = inttoptr i64 %450 to ptr
  %453 = load <2 x i64>, ptr %452, align 8
  %454 = inttoptr i64 %451 to ptr
  store <2 x i64> %453, ptr %454, align 8
  %455 = or disjoint i64 %445, 2
  br label %456
456:
  %457 = phi i64 [ %455, %448 ], [ %445, %444 ]
  %458 = and i64 %426, 1
  %459 = icmp eq i64 %458, 0
  br i1 %459, label %851, label %460
460:
  %461 = shl i64 %457, 3
  %462 = add i64 %461, %415
  %463 = inttoptr i64 %462 to ptr
  %464 = load i64, ptr %463, align 8
  %465 = add i64 %461, %431
  %466 = inttoptr i64 %465 to ptr
  store i64 %464, ptr %466, align 8
  br label %851
467:
  %468 = phi ptr [ %78, %851 ], [ %38, %408 ]
  %469 = phi i64 [ %857, %851 ], [ %404, %408 ]
  store i64 %469, ptr %468, align 8
  store i64 0, ptr %46, align 8
  %470 = load i64, ptr %48, align 8
  store i64 %470, ptr %50, align 8
  %471 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %472 = ptrtoint ptr %471 to i64
  %473 = load i64, ptr %32, align 8
  %474 = add i64 %473, 168
  %475 = inttoptr i64 %474 to ptr
  %476 = load i64, ptr %475, align 8
  %477 = sub nsw i64 %472, %476
  store i64 %477, ptr %52, align 8
  %478 = load i64, ptr %32, align 8
  %479 = load i64, ptr %34, align 8
  %480 = load i64, ptr %54, align 8
  %481 = icmp eq i64 %479, 0
  br i1 %481, label %482, label %488
482:
  %483 = load i64, ptr %60, align 8
  store i64 %480, ptr %56, align 8
  store i64 %483, ptr %58, align 8
  %484 = add i64 %478, 344
  %485 = inttoptr i64 %484 to ptr
  %486 = load i64, ptr %485, align 8
  %487 = icmp eq i64 %486, 0
  br i1 %487, label %512, label %493
488:
  store i64 %479, ptr %56, align 8
  store i64 %480, ptr %58, align 8
  %489 = add i64 %478, 344
  %490 = inttoptr i64 %489 to ptr
  %491 = load i64, ptr %490, align 8
  %492 = icmp eq i64 %491, 0
  br i1 %492, label %512, label %498
493:
  %494 = add i64 %478, 320
  %495 = inttoptr i64 %494 to ptr
  %496 = load i64, ptr %495, align 8
  %497 = shl i64 %496, 2
  br label %507
498:
  %499 = add i64 %478, 320
  %500 = inttoptr i64 %499 to ptr
  %501 = load i64, ptr %500, align 8
  %502 = shl i64 %501, 2
  %503 = add i64 %502, %479
  %504 = inttoptr i64 %503 to ptr
  %505 = load i32, ptr %504, align 4
  %506 = add i32 %505, 2
  br label %507
507:
  %508 = phi i64 [ %497, %493 ], [ %502, %498 ]
  %509 = phi i32 [ 3, %493 ], [ %506, %498 ]
  %510 = add i64 %508, %480
  %511 = inttoptr i64 %510 to ptr
  store i32 %509, ptr %511, align 4
  br label %512
512:
  store i64 1, ptr %62, align 8
  store i64 0, ptr %64, align 8
  store i64 0, ptr %66, align 8
  store i64 0, ptr %17, align 8
  store i64 0, ptr %68, align 8
  store i64 0, ptr %70, align 8
  store i64 0, ptr %72, align 8
  %513 = load i64, ptr %74, align 8
  %514 = add i64 %478, 400
  %515 = inttoptr i64 %514 to ptr
  %516 = load i64, ptr %515, align 8
  %517 = add nuw i64 %516, 3
  %518 = lshr i64 %517, 2
  %519 = icmp slt i64 %516, 1
  %520 = icmp eq i64 %518, 0
  %521 = select i1 %519, i1 true, i1 %520
  br i1 %521, label %858, label %522
522:
  %523 = phi i64 [ %525, %522 ], [ %518, %512 ]
  %524 = phi i64 [ %526, %522 ], [ 0, %512 ]
  %525 = add nsw i64 %523, -1
  %526 = add nuw i64 %524, 4
  %527 = shl nsw i64 %524, 3
  %528 = add nsw i64 %527, %513
  %529 = inttoptr i64 %528 to ptr
  store <4 x i64> zeroinitializer, ptr %529, align 8
  %530 = icmp samesign ugt i64 %523, 1
  br i1 %530, label %522, label %858
531:
  store i64 0, ptr %46, align 8
  %532 = load i64, ptr %48, align 8
  store i64 %532, ptr %50, align 8
  %533 = load i64, ptr %32, align 8
  %534 = add i64 %533, 168
  %535 = inttoptr i64 %534 to ptr
  %536 = load i64, ptr %535, align 8
  %537 = sub nsw i64 %472, %536
  store i64 %537, ptr %52, align 8
  %538 = load i64, ptr %32, align 8
  %539 = load i64, ptr %34, align 8
  %540 = load i64, ptr %54, align 8
  %541 = icmp eq i64 %539, 0
  br i1 %541, label %542, label %548
542:
  %543 = load i64, ptr %60, align 8
  store i64 %540, ptr %56, align 8
  store i64 %543, ptr %58, align 8
  %544 = add i64 %538, 344
  %545 = inttoptr i64 %544 to ptr
  %546 = load i64, ptr %545, align 8
  %547 = icmp eq i64 %546, 0
  br i1 %547, label %572, label %553
548:
  store i64 %539, ptr %56, align 8
  store i64 %540, ptr %58, align 8
  %549 = add i64 %538, 344
  %550 = inttoptr i64 %549 to ptr
  %551 = load i64, ptr %550, align 8
  %552 = icmp eq i64 %551, 0
  br i1 %552, label %572, label %558
553:
  %554 = add i64 %538, 320
  %555 = inttoptr i64 %554 to ptr
  %556 = load i64, ptr %555, align 8
  %557 = shl i64 %556, 2
  br label %567
558:
  %559 = add i64 %538, 320
  %560 = inttoptr i64 %559 to ptr
  %561 = load i64, ptr %560, align 8
  %562 = shl i64 %561, 2
  %563 = add i64 %562, %539
  %564 = inttoptr i64 %563 to ptr
  %565 = load i32, ptr %564, align 4
  %566 = add i32 %565, 2
  br label %567
567:
  %568 = phi i64 [ %557, %553 ], [ %562, %558 ]
  %569 = phi i32 [ 3, %553 ], [ %566, %558 ]
  %570 = add i64 %568, %540
  %571 = inttoptr i64 %570 to ptr
  store i32 %569, ptr %571, align 4
  br label %572
572:
  store i64 1, ptr %62, align 8
  store i64 0, ptr %64, align 8
  store i64 0, ptr %66, align 8
  store i64 0, ptr %17, align 8
  store i64 0, ptr %68, align 8
  store i64 0, ptr %70, align 8
  store i64 0, ptr %72, align 8
  %573 = load i64, ptr %74, align 8
  %574 = add i64 %538, 400
  %575 = inttoptr i64 %574 to ptr
  %576 = load i64, ptr %575, align 8
  %577 = add nuw i64 %576, 3
  %578 = lshr i64 %577, 2
  %579 = icmp slt i64 %576, 1
  %580 = icmp eq i64 %578, 0
  %581 = select i1 %579, i1 true, i1 %580
  br i1 %581, label %869, label %582
582:
  %583 = phi i64 [ %585, %582 ], [ %578, %572 ]
  %584 = phi i64 [ %586, %582 ], [ 0, %572 ]
  %585 = add nsw i64 %583, -1
  %586 = add nuw i64 %584, 4
  %587 = shl nsw i64 %584, 3
  %588 = add nsw i64 %587, %573
  %589 = inttoptr i64 %588 to ptr
  store <4 x i64> zeroinitializer, ptr %589, align 8
  %590 = icmp samesign ugt i64 %583, 1
  br i1 %590, label %582, label %869
591:
  %592 = load i64, ptr %44, align 8
  %593 = icmp eq i64 %592, 0
  br i1 %593, label %780, label %594
594:
  store i64 0, ptr %44, align 8
  %595 = add i64 %405, 336
  %596 = inttoptr i64 %595 to ptr
  %597 = load i64, ptr %596, align 8
  %598 = icmp eq i64 %597, 0
  br i1 %598, label %780, label %599
599:
  %600 = load i64, ptr %46, align 8
  %601 = icmp eq i64 %600, 0
  br i1 %601, label %602, label %780
602:
  %603 = load i64, ptr %66, align 8
  %604 = tail call i64 @llvm.smin.i64(i64 %404, i64 %603)
  %605 = load i64, ptr %32, align 8
  %606 = add i64 %605, 336
  %607 = inttoptr i64 %606 to ptr
  %608 = load i64, ptr %607, align 8
  %609 = add i64 %605, 328
  %610 = inttoptr i64 %609 to ptr
  %611 = load i64, ptr %610, align 8
  %612 = add i64 %611, %608
  %613 = shl i64 %612, 3
  %614 = load i64, ptr %50, align 8
  %615 = add nuw i64 %604, 31
  %616 = lshr i64 %615, 5
  %617 = icmp slt i64 %604, 1
  %618 = icmp eq i64 %616, 0
  %619 = select i1 %617, i1 true, i1 %618
  br i1 %619, label %780, label %620
620:
  %621 = shl nsw i64 %608, 3
  %622 = add i64 %621, %403
  %623 = add i64 %605, 368
  %624 = inttoptr i64 %623 to ptr
  %625 = add i64 %605, 312
  %626 = inttoptr i64 %625 to ptr
  %627 = add i64 %605, 360
  %628 = inttoptr i64 %627 to ptr
  %629 = add i64 %605, 352
  %630 = inttoptr i64 %629 to ptr
  %631 = add i64 %605, 320
  %632 = inttoptr i64 %631 to ptr
  br label %745
633:
  %634 = load i64, ptr %626, align 8
  %635 = load i64, ptr %628, align 8
  %636 = or i64 %635, %634
  %637 = load i64, ptr %630, align 8
  %638 = inttoptr i64 %637 to ptr
  %639 = tail call i64 %638(i64 %2, i64 %753, i64 %613, i64 %751, i64 %636)
  %640 = load i64, ptr %632, align 8
  %641 = shl i64 %640, 2
  %642 = add i64 %641, 8
  br label %643
643:
  %644 = phi i64 [ %642, %633 ], [ %613, %745 ]
  %645 = phi i64 [ %639, %633 ], [ %753, %745 ]
  %646 = icmp slt i64 %750, 1
  br i1 %646, label %743, label %756
647:
  %648 = add i64 %766, 312
  %649 = inttoptr i64 %648 to ptr
  %650 = load i64, ptr %649, align 8
  %651 = icmp eq i64 %650, 0
  %652 = add i64 %766, 432
  %653 = inttoptr i64 %652 to ptr
  br i1 %651, label %654, label %692
654:
  %655 = load i64, ptr %653, align 8
  %656 = ashr i64 %655, 1
  %657 = icmp slt i64 %656, 4
  br i1 %657, label %669, label %658
658:
  %659 = phi i64 [ %667, %658 ], [ 4, %654 ]
  %660 = phi i64 [ %659, %658 ], [ 0, %654 ]
  %661 = shl nsw i64 %660, 3
  %662 = add nsw i64 %661, %762
  %663 = add nsw i64 %661, %765
  %664 = inttoptr i64 %662 to ptr
  %665 = load <4 x i64>, ptr %664, align 8
  %666 = inttoptr i64 %663 to ptr
  store <4 x i64> %665, ptr %666, align 8
  %667 = add nuw nsw i64 %659, 4
  %668 = icmp sgt i64 %667, %656
  br i1 %668, label %669, label %658
669:
  %670 = phi i64 [ 0, %654 ], [ %659, %658 ]
  %671 = and i64 %655, 4
  %672 = icmp eq i64 %671, 0
  br i1 %672, label %681, label %673
673:
  %674 = shl nsw i64 %670, 3
  %675 = add nsw i64 %674, %762
  %676 = add nsw i64 %674, %765
  %677 = inttoptr i64 %675 to ptr
  %678 = load <2 x i64>, ptr %677, align 8
  %679 = inttoptr i64 %676 to ptr
  store <2 x i64> %678, ptr %679, align 8
  %680 = or disjoint i64 %670, 2
  br label %681
681:
  %682 = phi i64 [ %680, %673 ], [ %670, %669 ]
  %683 = and i64 %655, 2
  %684 = icmp eq i64 %683, 0
  br i1 %684, label %692, label %685
685:
  %686 = shl i64 %682, 3
  %687 = add i64 %686, %762
  %688 = inttoptr i64 %687 to ptr
  %689 = load i64, ptr %688, align 8
  %690 = add i64 %686, %765
  %691 = inttoptr i64 %690 to ptr
  store i64 %689, ptr %691, align 8
  br label %692
692:
  %693 = phi i64 [ %656, %681 ], [ %656, %685 ], [ 0, %647 ]
  %694 = shl nsw i64 %693, 1
  %695 = load i64, ptr %653, align 8
  %696 = sub i64 %695, %694
  %697 = icmp slt i64 %696, 1
  br i1 %697, label %778, label %716
698:
  %699 = load i64, ptr %60, align 8
  store i64 %762, ptr %56, align 8
  store i64 %699, ptr %58, align 8
  %700 = load i64, ptr %50, align 8
  %701 = add i64 %766, 312
  %702 = inttoptr i64 %701 to ptr
  %703 = load i64, ptr %702, align 8
  %704 = load i64, ptr %76, align 8
  %705 = inttoptr i64 %704 to ptr
  %706 = tail call i64 %705(i64 %2, i64 %703)
  %707 = load i64, ptr %46, align 8
  %708 = icmp eq i64 %707, 0
  br i1 %708, label %709, label %715
709:
  %710 = load i64, ptr %50, align 8
  %711 = sub nsw i64 %710, %700
  %712 = freeze i64 %711
  %713 = ashr i64 %712, 2
  %714 = icmp slt i64 %713, 1
  br i1 %714, label %715, label %733
715:
  store i64 %700, ptr %50, align 8
  br label %778
716:
  %717 = phi i64 [ %720, %716 ], [ %694, %692 ]
  %718 = phi i64 [ %719, %716 ], [ %696, %692 ]
  %719 = add nsw i64 %718, -1
  %720 = add i64 %717, 1
  %721 = shl i64 %717, 3
  %722 = add i64 %721, %776
  %723 = inttoptr i64 %722 to ptr
  %724 = load i64, ptr %723, align 8
  %725 = shl i64 %724, 2
  %726 = add i64 %725, %762
  %727 = inttoptr i64 %726 to ptr
  %728 = load i32, ptr %727, align 4
  %729 = shl i64 %717, 2
  %730 = add i64 %729, %765
  %731 = inttoptr i64 %730 to ptr
  store i32 %728, ptr %731, align 4
  %732 = icmp samesign ugt i64 %718, 1
  br i1 %732, label %716, label %778
733:
  %734 = phi i64 [ %735, %733 ], [ 0, %709 ]
  %735 = add nuw nsw i64 %734, 1
  %736 = shl i64 %734, 2
  %737 = add i64 %736, %700
  %738 = inttoptr i64 %737 to ptr
  %739 = load i32, ptr %738, align 4
  %740 = add i64 %736, %765
  %741 = inttoptr i64 %740 to ptr
  store i32 %739, ptr %741, align 4
  %742 = icmp eq i64 %735, %713
  br i1 %742, label %715, label %733
743:
  store i64 %614, ptr %50, align 8
  %744 = icmp sgt i64 %746, 1
  br i1 %744, label %745, label %780
745:
  %746 = phi i64 [ %616, %620 ], [ %748, %743 ]
  %747 = phi i64 [ 0, %620 ], [ %749, %743 ]
  %748 = add nsw i64 %746, -1
  %749 = add nuw i64 %747, 32
  %750 = sub nsw i64 %604, %747
  %751 = tail call i64 @llvm.smin.i64(i64 %750, i64 32)
  %752 = mul nsw i64 %747, %613
  %753 = add i64 %622, %752
  %754 = load i64, ptr %624, align 8
  %755 = icmp eq i64 %754, 0
  br i1 %755, label %643, label %633
756:
  %757 = phi i64 [ %759, %778 ], [ %751, %643 ]
  %758 = phi i64 [ %760, %778 ], [ 0, %643 ]
  %759 = add nsw i64 %757, -1
  %760 = add nuw nsw i64 %758, 1
  %761 = mul nsw i64 %758, %644
  %762 = add nsw i64 %761, %645
  %763 = add nuw nsw i64 %758, %747
  %764 = mul nsw i64 %763, %613
  %765 = add nsw i64 %764, %403
  %766 = load i64, ptr %32, align 8
  %767 = add i64 %766, 336
  %768 = inttoptr i64 %767 to ptr
  %769 = load i64, ptr %768, align 8
  %770 = shl i64 %769, 3
  %771 = add i64 %765, -8
  %772 = add i64 %771, %770
  %773 = inttoptr i64 %772 to ptr
  store i64 0, ptr %773, align 8
  %774 = add i64 %766, 424
  %775 = inttoptr i64 %774 to ptr
  %776 = load i64, ptr %775, align 8
  %777 = icmp eq i64 %776, 0
  br i1 %777, label %698, label %647
778:
  %779 = icmp samesign ugt i64 %757, 1
  br i1 %779, label %756, label %743
780:
  %781 = load i64, ptr %46, align 8
  %782 = icmp ne i64 %781, 0
  %783 = and i64 %781, 4
  %784 = icmp eq i64 %783, 0
  %785 = and i1 %782, %784
  br i1 %785, label %786, label %157
786:
  %787 = add i64 %405, 64
  %788 = inttoptr i64 %787 to ptr
  %789 = load i64, ptr %788, align 8
  %790 = icmp eq i64 %789, 0
  br i1 %790, label %791, label %156
791:
  store i64 0, ptr %46, align 8
  %792 = load i64, ptr %48, align 8
  store i64 %792, ptr %50, align 8
  %793 = load i64, ptr %32, align 8
  %794 = add i64 %793, 168
  %795 = inttoptr i64 %794 to ptr
  %796 = load i64, ptr %795, align 8
  %797 = sub nsw i64 %472, %796
  store i64 %797, ptr %52, align 8
  %798 = load i64, ptr %32, align 8
  %799 = load i64, ptr %34, align 8
  %800 = load i64, ptr %54, align 8
  %801 = icmp eq i64 %799, 0
  br i1 %801, label %802, label %808
802:
  %803 = load i64, ptr %60, align 8
  store i64 %800, ptr %56, align 8
  store i64 %803, ptr %58, align 8
  %804 = add i64 %798, 344
  %805 = inttoptr i64 %804 to ptr
  %806 = load i64, ptr %805, align 8
  %807 = icmp eq i64 %806, 0
  br i1 %807, label %832, label %813
808:
  store i64 %799, ptr %56, align 8
  store i64 %800, ptr %58, align 8
  %809 = add i64 %798, 344
  %810 = inttoptr i64 %809 to ptr
  %811 = load i64, ptr %810, align 8
  %812 = icmp eq i64 %811, 0
  br i1 %812, label %832, label %818
813:
  %814 = add i64 %798, 320
  %815 = inttoptr i64 %814 to ptr
  %816 = load i64, ptr %815, align 8
  %817 = shl i64 %816, 2
  br label %827
818:
  %819 = add i64 %798, 320
  %820 = inttoptr i64 %819 to ptr
  %821 = load i64, ptr %820, align 8
  %822 = shl i64 %821, 2
  %823 = add i64 %822, %799
  %824 = inttoptr i64 %823 to ptr
  %825 = load i32, ptr %824, align 4
  %826 = add i32 %825, 2
  br label %827
827:
  %828 = phi i64 [ %817, %813 ], [ %822, %818 ]
  %829 = phi i32 [ 3, %813 ], [ %826, %818 ]
  %830 = add i64 %828, %800
  %831 = inttoptr i64 %830 to ptr
  store i32 %829, ptr %831, align 4
  br label %832
832:
  store i64 1, ptr %62, align 8
  store i64 0, ptr %64, align 8
  store i64 0, ptr %66, align 8
  store i64 0, ptr %17, align 8
  store i64 0, ptr %68, align 8
  store i64 0, ptr %70, align 8
  store i64 0, ptr %72, align 8
  %833 = load i64, ptr %74, align 8
  %834 = add i64 %798, 400
  %835 = inttoptr i64 %834 to ptr
  %836 = load i64, ptr %835, align 8
  %837 = add nuw i64 %836, 3
  %838 = lshr i64 %837, 2
  %839 = icmp slt i64 %836, 1
  %840 = icmp eq i64 %838, 0
  %841 = select i1 %839, i1 true, i1 %840
  br i1 %841, label %881, label %842
842:
  %843 = phi i64 [ %846, %842 ], [ 0, %832 ]
  %844 = phi i64 [ %845, %842 ], [ %838, %832 ]
  %845 = add nsw i64 %844, -1
  %846 = add nuw i64 %843, 4
  %847 = shl nsw i64 %843, 3
  %848 = add nsw i64 %847, %833
  %849 = inttoptr i64 %848 to ptr
  store <4 x i64> zeroinitializer, ptr %849, align 8
  %850 = icmp samesign ugt i64 %844, 1
  br i1 %850, label %842, label %881
851:
  %852 = add i64 %405, 448
  %853 = inttoptr i64 %852 to ptr
  %854 = load i64, ptr %853, align 8
  store i64 %854, ptr %44, align 8
  %855 = add i64 %405, 440
  %856 = inttoptr i64 %855 to ptr
  %857 = load i64, ptr %856, align 8
  br label %467
858:
  %859 = select i1 %407, i64 256, i64 264
  %860 = add i64 %859, %405
  %861 = inttoptr i64 %860 to ptr
  %862 = load i64, ptr %861, align 8
  %863 = load i64, ptr %76, align 8
  %864 = inttoptr i64 %863 to ptr
  %865 = tail call i64 %864(i64 %2, i64 %862)
  store i64 0, ptr %78, align 8
  %866 = load i64, ptr %46, align 8
  %867 = and i64 %866, 8
  %868 = icmp eq i64 %867, 0
  br i1 %868, label %591, label %531
869:
  %870 = load i64, ptr %80, align 8
  %871 = load i64, ptr %32, align 8
  %872 = add i64 %871, 224
  %873 = inttoptr i64 %872 to ptr
  %874 = load i64, ptr %873, align 8
  store i64 %874, ptr %80, align 8
  %875 = add i64 %405, 264
  %876 = inttoptr i64 %875 to ptr
  %877 = load i64, ptr %876, align 8
  %878 = load i64, ptr %76, align 8
  %879 = inttoptr i64 %878 to ptr
  %880 = tail call i64 %879(i64 %2, i64 %877)
  store i64 %870, ptr %80, align 8
  br label %591
881:
  store i64 2, ptr %46, align 8
  %882 = add i64 %405, 248
  %883 = inttoptr i64 %882 to ptr
  %884 = load i64, ptr %883, align 8
  %885 = inttoptr i64 %884 to ptr
  %886 = tail call i64 %885(i64 %2)
  %887 = load i64, ptr %46, align 8
  %888 = and i64 %887, 3
  %889 = icmp eq i64 %888, 0
  br i1 %889, label %157, label %156
890:
  unreachable
891:
  %892 = load i64, ptr %11, align 8
  %893 = load i64, ptr %25, align 8
  %894 = icmp eq i64 %892, %893
  br i1 %894, label %386, label %330
895:
  %896 = phi i64 [ 1, %4 ], [ 1, %102 ], [ 1, %386 ], [ 3, %105 ], [ 1, %157 ], [ 4, %162 ]
  ret i64 %896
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
