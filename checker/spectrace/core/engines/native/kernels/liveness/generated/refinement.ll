; made from 9c7b75e48908704d4d94c413b048dc38e294ccccffd282fdd70a78bb01baffb8
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define i64 @images(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, i64 %6) nounwind {
  %8 = getelementptr i8, ptr %2, i64 72
  %9 = load i64, ptr %8, align 8
  %10 = load i64, ptr %0, align 8
  %11 = sub nsw i64 %9, %10
  %12 = icmp slt i64 %5, 1
  br i1 %12, label %123, label %13
13:
  %14 = getelementptr i8, ptr %0, i64 392
  %15 = getelementptr i8, ptr %0, i64 64
  %16 = getelementptr i8, ptr %2, i64 64
  %17 = getelementptr i8, ptr %2, i64 56
  %18 = getelementptr i8, ptr %2, i64 48
  %19 = getelementptr i8, ptr %2, i64 96
  %20 = getelementptr i8, ptr %2, i64 104
  %21 = shl nsw i64 %11, 3
  %22 = icmp slt i64 %11, 4
  %23 = and i64 %11, 2
  %24 = icmp eq i64 %23, 0
  %25 = and i64 %11, 1
  %26 = icmp eq i64 %25, 0
  br label %27
27:
  %28 = phi i64 [ 0, %13 ], [ %29, %121 ]
  %29 = add nuw nsw i64 %28, 1
  %30 = load i64, ptr %14, align 8
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = icmp eq i64 %32, 0
  br i1 %33, label %34, label %123
34:
  %35 = load i64, ptr %15, align 8
  %36 = load i64, ptr %0, align 8
  %37 = shl nsw i64 %36, 3
  %38 = getelementptr i64, ptr %4, i64 %28
  %39 = load i64, ptr %38, align 8
  %40 = mul nsw i64 %37, %39
  %41 = add nsw i64 %40, %35
  %42 = load i64, ptr %16, align 8
  %43 = load i64, ptr %17, align 8
  %44 = icmp slt i64 %36, 4
  br i1 %44, label %56, label %45
45:
  %46 = phi i64 [ %54, %45 ], [ 4, %34 ]
  %47 = phi i64 [ %46, %45 ], [ 0, %34 ]
  %48 = shl nsw i64 %47, 3
  %49 = add nsw i64 %48, %41
  %50 = add nsw i64 %48, %43
  %51 = inttoptr i64 %49 to ptr
  %52 = load <4 x i64>, ptr %51, align 8
  %53 = inttoptr i64 %50 to ptr
  store <4 x i64> %52, ptr %53, align 8
  %54 = add nuw nsw i64 %46, 4
  %55 = icmp sgt i64 %54, %36
  br i1 %55, label %56, label %45
56:
  %57 = phi i64 [ 0, %34 ], [ %46, %45 ]
  %58 = and i64 %36, 2
  %59 = icmp eq i64 %58, 0
  br i1 %59, label %68, label %60
60:
  %61 = shl nsw i64 %57, 3
  %62 = add nsw i64 %61, %41
  %63 = add nsw i64 %61, %43
  %64 = inttoptr i64 %62 to ptr
  %65 = load <2 x i64>, ptr %64, align 8
  %66 = inttoptr i64 %63 to ptr
  store <2 x i64> %65, ptr %66, align 8
  %67 = or disjoint i64 %57, 2
  br label %68
68:
  %69 = phi i64 [ %67, %60 ], [ %57, %56 ]
  %70 = and i64 %36, 1
  %71 = icmp eq i64 %70, 0
  br i1 %71, label %79, label %72
72:
  %73 = shl i64 %69, 3
  %74 = add i64 %73, %41
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = add i64 %73, %43
  %78 = inttoptr i64 %77 to ptr
  store i64 %76, ptr %78, align 8
  br label %79
79:
  %80 = load i64, ptr %18, align 8
  %81 = load i64, ptr %17, align 8
  %82 = load i64, ptr %19, align 8
  %83 = load i64, ptr %20, align 8
  %84 = inttoptr i64 %80 to ptr
  %85 = tail call i64 %84(i64 %81, i64 %42, i64 1, i64 %82, i64 %83)
  %86 = load i64, ptr %0, align 8
  %87 = shl nsw i64 %86, 3
  %88 = add nsw i64 %87, %42
  %89 = mul nsw i64 %21, %28
  %90 = add nsw i64 %89, %6
  br i1 %22, label %102, label %91
91:
  %92 = phi i64 [ %100, %91 ], [ 4, %79 ]
  %93 = phi i64 [ %92, %91 ], [ 0, %79 ]
  %94 = shl nsw i64 %93, 3
  %95 = add nsw i64 %94, %88
  %96 = add nsw i64 %94, %90
  %97 = inttoptr i64 %95 to ptr
  %98 = load <4 x i64>, ptr %97, align 8
  %99 = inttoptr i64 %96 to ptr
  store <4 x i64> %98, ptr %99, align 8
  %100 = add nuw nsw i64 %92, 4
  %101 = icmp sgt i64 %100, %11
  br i1 %101, label %102, label %91
102:
  %103 = phi i64 [ 0, %79 ], [ %92, %91 ]
  br i1 %24, label %112, label %104
104:
  %105 = shl nsw i64 %103, 3
  %106 = add nsw i64 %105, %88
  %107 = add nsw i64 %105, %90
  %108 = inttoptr i64 %106 to ptr
  %109 = load <2 x i64>, ptr %108, align 8
  %110 = inttoptr i64 %107 to ptr
  store <2 x i64> %109, ptr %110, align 8
  %111 = or disjoint i64 %103, 2
  br label %112
112:
  %113 = phi i64 [ %111, %104 ], [ %103, %102 ]
  br i1 %26, label %121, label %114
114:
  %115 = shl i64 %113, 3
  %116 = add i64 %115, %88
  %117 = inttoptr i64 %116 to ptr
  %118 = load i64, ptr %117, align 8
  %119 = add i64 %115, %90
  %120 = inttoptr i64 %119 to ptr
  store i64 %118, ptr %120, align 8
  br label %121
121:
  %122 = icmp eq i64 %29, %5
  br i1 %122, label %123, label %27
123:
  %124 = phi i64 [ %5, %7 ], [ %28, %27 ], [ %5, %121 ]
  ret i64 %124
}
define internal fastcc void @find_slot_0(ptr noalias nonnull writeonly %0, ptr readonly %1, ptr readonly %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = icmp sgt i64 %6, 4
  br i1 %8, label %9, label %54
9:
  %10 = tail call i64 @llvm.usub.sat.i64(i64 %6, i64 12)
  %11 = icmp ult i64 %6, 13
  br i1 %11, label %250, label %12
12:
  %13 = phi i64 [ %52, %12 ], [ 0, %9 ]
  %14 = phi i64 [ %51, %12 ], [ -7046029254386353131, %9 ]
  %15 = shl nsw i64 %13, 3
  %16 = add nsw i64 %15, %4
  %17 = inttoptr i64 %16 to ptr
  %18 = load <8 x i32>, ptr %17, align 8
  %19 = add i64 %16, 32
  %20 = inttoptr i64 %19 to ptr
  %21 = load <8 x i32>, ptr %20, align 8
  %22 = add i64 %16, 64
  %23 = inttoptr i64 %22 to ptr
  %24 = load <8 x i32>, ptr %23, align 8
  %25 = add <8 x i32> %18, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %26 = bitcast <8 x i32> %25 to <4 x i64>
  %27 = bitcast <8 x i32> %25 to <4 x i64>
  %28 = and <4 x i64> %27, splat (i64 4294967295)
  %29 = lshr <4 x i64> %26, splat (i64 32)
  %30 = mul nuw <4 x i64> %28, %29
  %31 = add <8 x i32> %21, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %32 = bitcast <8 x i32> %31 to <4 x i64>
  %33 = bitcast <8 x i32> %31 to <4 x i64>
  %34 = and <4 x i64> %33, splat (i64 4294967295)
  %35 = lshr <4 x i64> %32, splat (i64 32)
  %36 = mul nuw <4 x i64> %34, %35
  %37 = add <8 x i32> %24, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %38 = bitcast <8 x i32> %37 to <4 x i64>
  %39 = bitcast <8 x i32> %37 to <4 x i64>
  %40 = and <4 x i64> %39, splat (i64 4294967295)
  %41 = lshr <4 x i64> %38, splat (i64 32)
  %42 = mul nuw <4 x i64> %40, %41
  %43 = add <4 x i64> %36, %30
  %44 = add <4 x i64> %43, %42
  %45 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %44)
  %46 = xor i64 %45, %14
  %47 = zext i64 %46 to i128
  %48 = mul nuw i128 %47, 15485907386658061715
  %49 = lshr i128 %48, 64
  %50 = xor i128 %49, %48
  %51 = trunc i128 %50 to i64
  %52 = add nuw nsw i64 %13, 12
  %53 = icmp slt i64 %52, %10
  br i1 %53, label %12, label %250
54:
  %55 = add nsw i64 %6, -1
  %56 = icmp slt i64 %6, 2
  br i1 %56, label %57, label %67
57:
  %58 = phi i64 [ -7046029254386353131, %67 ], [ -7046029254386353131, %54 ], [ %97, %77 ]
  %59 = and i64 %6, 1
  %60 = icmp eq i64 %59, 0
  br i1 %60, label %384, label %61
61:
  %62 = shl i64 %55, 3
  %63 = add i64 %62, %4
  %64 = inttoptr i64 %63 to ptr
  %65 = load i64, ptr %64, align 8
  %66 = xor i64 %65, %58
  br label %384
67:
  %68 = and i64 %55, -9223372036854775807
  %69 = icmp eq i64 %68, 1
  %70 = icmp ne i64 %6, 2
  %71 = zext i1 %70 to i64
  %72 = zext i1 %69 to i64
  %73 = add nuw nsw i64 %72, %71
  %74 = icmp eq i64 %73, 0
  br i1 %74, label %57, label %75
75:
  %76 = add i64 %4, 8
  br label %77
77:
  %78 = phi i64 [ -7046029254386353131, %75 ], [ %97, %77 ]
  %79 = phi i64 [ %73, %75 ], [ %81, %77 ]
  %80 = phi i64 [ 0, %75 ], [ %82, %77 ]
  %81 = add nsw i64 %79, -1
  %82 = add nuw nsw i64 %80, 2
  %83 = shl i64 %80, 3
  %84 = add i64 %83, %4
  %85 = inttoptr i64 %84 to ptr
  %86 = load i64, ptr %85, align 8
  %87 = xor i64 %86, -2960836687051489901
  %88 = add i64 %76, %83
  %89 = inttoptr i64 %88 to ptr
  %90 = load i64, ptr %89, align 8
  %91 = xor i64 %90, %78
  %92 = zext i64 %87 to i128
  %93 = zext i64 %91 to i128
  %94 = mul nuw i128 %93, %92
  %95 = lshr i128 %94, 64
  %96 = xor i128 %95, %94
  %97 = trunc i128 %96 to i64
  %98 = icmp samesign ugt i64 %79, 1
  br i1 %98, label %77, label %57
99:
  %100 = phi i32 [ %459, %461 ], [ %248, %241 ]
  %101 = phi i64 [ %457, %461 ], [ %243, %241 ]
  %102 = sext i32 %100 to i64
  %103 = add nsw i64 %102, -1
  %104 = mul nsw i64 %464, %103
  %105 = add nsw i64 %463, %104
  br i1 %465, label %106, label %140
106:
  br i1 %472, label %107, label %496
107:
  %108 = phi i64 [ %138, %107 ], [ 0, %106 ]
  %109 = phi i64 [ %137, %107 ], [ 0, %106 ]
  %110 = shl nsw i64 %108, 3
  %111 = add nsw i64 %110, %105
  %112 = add nsw i64 %110, %4
  %113 = inttoptr i64 %111 to ptr
  %114 = load <4 x i64>, ptr %113, align 8
  %115 = add i64 %111, 32
  %116 = inttoptr i64 %115 to ptr
  %117 = load <4 x i64>, ptr %116, align 8
  %118 = add i64 %111, 64
  %119 = inttoptr i64 %118 to ptr
  %120 = load <4 x i64>, ptr %119, align 8
  %121 = inttoptr i64 %112 to ptr
  %122 = load <4 x i64>, ptr %121, align 8
  %123 = add i64 %112, 32
  %124 = inttoptr i64 %123 to ptr
  %125 = load <4 x i64>, ptr %124, align 8
  %126 = add i64 %112, 64
  %127 = inttoptr i64 %126 to ptr
  %128 = load <4 x i64>, ptr %127, align 8
  %129 = icmp ne <4 x i64> %114, %122
  %130 = icmp ne <4 x i64> %117, %125
  %131 = or <4 x i1> %129, %130
  %132 = icmp ne <4 x i64> %120, %128
  %133 = or <4 x i1> %131, %132
  %134 = bitcast <4 x i1> %133 to i4
  %135 = icmp ne i4 %134, 0
  %136 = zext i1 %135 to i64
  %137 = or i64 %109, %136
  %138 = add nuw nsw i64 %108, 12
  %139 = icmp slt i64 %138, %471
  br i1 %139, label %107, label %496
140:
  br i1 %467, label %148, label %141
141:
  %142 = inttoptr i64 %105 to ptr
  %143 = load <2 x i64>, ptr %142, align 8
  %144 = load <2 x i64>, ptr %468, align 8
  %145 = icmp ne <2 x i64> %143, %144
  %146 = bitcast <2 x i1> %145 to i2
  %147 = zext i2 %146 to i64
  br label %148
148:
  %149 = phi i64 [ %147, %141 ], [ 0, %140 ]
  %150 = phi i64 [ 16, %141 ], [ 0, %140 ]
  br i1 %470, label %493, label %151
151:
  %152 = add i64 %150, %105
  %153 = inttoptr i64 %152 to ptr
  %154 = load i64, ptr %153, align 8
  %155 = add i64 %150, %4
  %156 = inttoptr i64 %155 to ptr
  %157 = load i64, ptr %156, align 8
  %158 = icmp ne i64 %154, %157
  %159 = zext i1 %158 to i64
  %160 = or i64 %149, %159
  br label %493
161:
  %162 = add nsw i64 %105, %485
  br i1 %467, label %226, label %219
163:
  %164 = phi i64 [ %194, %163 ], [ 0, %520 ]
  %165 = phi i64 [ %193, %163 ], [ 0, %520 ]
  %166 = shl nsw i64 %164, 3
  %167 = add nsw i64 %166, %521
  %168 = add nsw i64 %166, %5
  %169 = inttoptr i64 %167 to ptr
  %170 = load <4 x i64>, ptr %169, align 8
  %171 = add i64 %167, 32
  %172 = inttoptr i64 %171 to ptr
  %173 = load <4 x i64>, ptr %172, align 8
  %174 = add i64 %167, 64
  %175 = inttoptr i64 %174 to ptr
  %176 = load <4 x i64>, ptr %175, align 8
  %177 = inttoptr i64 %168 to ptr
  %178 = load <4 x i64>, ptr %177, align 8
  %179 = add i64 %168, 32
  %180 = inttoptr i64 %179 to ptr
  %181 = load <4 x i64>, ptr %180, align 8
  %182 = add i64 %168, 64
  %183 = inttoptr i64 %182 to ptr
  %184 = load <4 x i64>, ptr %183, align 8
  %185 = icmp ne <4 x i64> %170, %178
  %186 = icmp ne <4 x i64> %173, %181
  %187 = or <4 x i1> %185, %186
  %188 = icmp ne <4 x i64> %176, %184
  %189 = or <4 x i1> %187, %188
  %190 = bitcast <4 x i1> %189 to i4
  %191 = icmp ne i4 %190, 0
  %192 = zext i1 %191 to i64
  %193 = or i64 %165, %192
  %194 = add nuw nsw i64 %164, 12
  %195 = icmp slt i64 %194, %471
  br i1 %195, label %163, label %196
196:
  %197 = phi i64 [ 0, %520 ], [ %193, %163 ]
  %198 = add nsw i64 %521, %473
  %199 = inttoptr i64 %198 to ptr
  %200 = load <4 x i64>, ptr %199, align 8
  %201 = add i64 %198, %478
  %202 = inttoptr i64 %201 to ptr
  %203 = load <4 x i64>, ptr %202, align 8
  %204 = add i64 %198, %479
  %205 = inttoptr i64 %204 to ptr
  %206 = load <4 x i64>, ptr %205, align 8
  %207 = load <4 x i64>, ptr %488, align 8
  %208 = load <4 x i64>, ptr %490, align 8
  %209 = load <4 x i64>, ptr %492, align 8
  %210 = icmp ne <4 x i64> %200, %207
  %211 = icmp ne <4 x i64> %203, %208
  %212 = or <4 x i1> %210, %211
  %213 = icmp ne <4 x i64> %206, %209
  %214 = or <4 x i1> %212, %213
  %215 = bitcast <4 x i1> %214 to i4
  %216 = icmp ne i4 %215, 0
  %217 = zext i1 %216 to i64
  %218 = or i64 %197, %217
  br label %522
219:
  %220 = inttoptr i64 %162 to ptr
  %221 = load <2 x i64>, ptr %220, align 8
  %222 = load <2 x i64>, ptr %486, align 8
  %223 = icmp ne <2 x i64> %221, %222
  %224 = bitcast <2 x i1> %223 to i2
  %225 = zext i2 %224 to i64
  br label %226
226:
  %227 = phi i64 [ %225, %219 ], [ 0, %161 ]
  %228 = phi i64 [ 16, %219 ], [ 0, %161 ]
  br i1 %470, label %522, label %229
229:
  %230 = add i64 %228, %162
  %231 = inttoptr i64 %230 to ptr
  %232 = load i64, ptr %231, align 8
  %233 = add i64 %228, %5
  %234 = inttoptr i64 %233 to ptr
  %235 = load i64, ptr %234, align 8
  %236 = icmp ne i64 %232, %235
  %237 = zext i1 %236 to i64
  %238 = or i64 %227, %237
  br label %522
239:
  %240 = phi i64 [ %457, %448 ], [ %243, %241 ], [ %101, %522 ]
  store i64 %240, ptr %0, align 8
  ret void
241:
  %242 = add nsw i64 %101, 1
  %243 = and i64 %242, %456
  %244 = icmp slt i64 %243, 0
  %245 = select i1 %244, i64 %3, i64 0
  %246 = getelementptr i32, ptr %2, i64 %243
  %247 = getelementptr i32, ptr %246, i64 %245
  %248 = load i32, ptr %247, align 4
  %249 = icmp eq i32 %248, 0
  br i1 %249, label %239, label %99
250:
  %251 = phi i64 [ -7046029254386353131, %9 ], [ %51, %12 ]
  %252 = shl nsw i64 %10, 3
  %253 = add nsw i64 %252, %4
  %254 = sub nsw i64 %6, %10
  %255 = inttoptr i64 %253 to ptr
  %256 = load <8 x i32>, ptr %255, align 8
  %257 = shl i64 %254, 2
  %258 = and i64 %257, -8
  %259 = add i64 %253, -16
  %260 = add i64 %259, %258
  %261 = inttoptr i64 %260 to ptr
  %262 = load <8 x i32>, ptr %261, align 8
  %263 = shl i64 %6, 3
  %264 = add i64 %4, -32
  %265 = add i64 %264, %263
  %266 = inttoptr i64 %265 to ptr
  %267 = load <8 x i32>, ptr %266, align 8
  %268 = add <8 x i32> %256, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %269 = bitcast <8 x i32> %268 to <4 x i64>
  %270 = bitcast <8 x i32> %268 to <4 x i64>
  %271 = and <4 x i64> %270, splat (i64 4294967295)
  %272 = lshr <4 x i64> %269, splat (i64 32)
  %273 = mul nuw <4 x i64> %271, %272
  %274 = add <8 x i32> %262, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %275 = bitcast <8 x i32> %274 to <4 x i64>
  %276 = bitcast <8 x i32> %274 to <4 x i64>
  %277 = and <4 x i64> %276, splat (i64 4294967295)
  %278 = lshr <4 x i64> %275, splat (i64 32)
  %279 = mul nuw <4 x i64> %277, %278
  %280 = add <8 x i32> %267, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %281 = bitcast <8 x i32> %280 to <4 x i64>
  %282 = bitcast <8 x i32> %280 to <4 x i64>
  %283 = and <4 x i64> %282, splat (i64 4294967295)
  %284 = lshr <4 x i64> %281, splat (i64 32)
  %285 = mul nuw <4 x i64> %283, %284
  %286 = add <4 x i64> %279, %273
  %287 = add <4 x i64> %286, %285
  %288 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %287)
  %289 = xor i64 %288, %251
  %290 = zext i64 %289 to i128
  %291 = mul nuw i128 %290, 15485907386658061715
  %292 = lshr i128 %291, 64
  %293 = xor i128 %292, %291
  %294 = trunc i128 %293 to i64
  %295 = tail call i64 @llvm.usub.sat.i64(i64 %6, i64 12)
  %296 = icmp ult i64 %6, 13
  br i1 %296, label %339, label %297
297:
  %298 = phi i64 [ %337, %297 ], [ 0, %250 ]
  %299 = phi i64 [ %336, %297 ], [ -7046029254386353131, %250 ]
  %300 = shl nsw i64 %298, 3
  %301 = add nsw i64 %300, %5
  %302 = inttoptr i64 %301 to ptr
  %303 = load <8 x i32>, ptr %302, align 8
  %304 = add i64 %301, 32
  %305 = inttoptr i64 %304 to ptr
  %306 = load <8 x i32>, ptr %305, align 8
  %307 = add i64 %301, 64
  %308 = inttoptr i64 %307 to ptr
  %309 = load <8 x i32>, ptr %308, align 8
  %310 = add <8 x i32> %303, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %311 = bitcast <8 x i32> %310 to <4 x i64>
  %312 = bitcast <8 x i32> %310 to <4 x i64>
  %313 = and <4 x i64> %312, splat (i64 4294967295)
  %314 = lshr <4 x i64> %311, splat (i64 32)
  %315 = mul nuw <4 x i64> %313, %314
  %316 = add <8 x i32> %306, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %317 = bitcast <8 x i32> %316 to <4 x i64>
  %318 = bitcast <8 x i32> %316 to <4 x i64>
  %319 = and <4 x i64> %318, splat (i64 4294967295)
  %320 = lshr <4 x i64> %317, splat (i64 32)
  %321 = mul nuw <4 x i64> %319, %320
  %322 = add <8 x i32> %309, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %323 = bitcast <8 x i32> %322 to <4 x i64>
  %324 = bitcast <8 x i32> %322 to <4 x i64>
  %325 = and <4 x i64> %324, splat (i64 4294967295)
  %326 = lshr <4 x i64> %323, splat (i64 32)
  %327 = mul nuw <4 x i64> %325, %326
  %328 = add <4 x i64> %321, %315
  %329 = add <4 x i64> %328, %327
  %330 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %329)
  %331 = xor i64 %330, %299
  %332 = zext i64 %331 to i128
  %333 = mul nuw i128 %332, 15485907386658061715
  %334 = lshr i128 %333, 64
  %335 = xor i128 %334, %333
  %336 = trunc i128 %335 to i64
  %337 = add nuw nsw i64 %298, 12
  %338 = icmp slt i64 %337, %295
  br i1 %338, label %297, label %339
339:
  %340 = phi i64 [ -7046029254386353131, %250 ], [ %336, %297 ]
  %341 = shl nsw i64 %295, 3
  %342 = add nsw i64 %341, %5
  %343 = sub nsw i64 %6, %295
  %344 = inttoptr i64 %342 to ptr
  %345 = load <8 x i32>, ptr %344, align 8
  %346 = shl i64 %343, 2
  %347 = and i64 %346, -8
  %348 = add i64 %342, -16
  %349 = add i64 %348, %347
  %350 = inttoptr i64 %349 to ptr
  %351 = load <8 x i32>, ptr %350, align 8
  %352 = shl i64 %6, 3
  %353 = add i64 %5, -32
  %354 = add i64 %353, %352
  %355 = inttoptr i64 %354 to ptr
  %356 = load <8 x i32>, ptr %355, align 8
  %357 = add <8 x i32> %345, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %358 = bitcast <8 x i32> %357 to <4 x i64>
  %359 = bitcast <8 x i32> %357 to <4 x i64>
  %360 = and <4 x i64> %359, splat (i64 4294967295)
  %361 = lshr <4 x i64> %358, splat (i64 32)
  %362 = mul nuw <4 x i64> %360, %361
  %363 = add <8 x i32> %351, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %364 = bitcast <8 x i32> %363 to <4 x i64>
  %365 = bitcast <8 x i32> %363 to <4 x i64>
  %366 = and <4 x i64> %365, splat (i64 4294967295)
  %367 = lshr <4 x i64> %364, splat (i64 32)
  %368 = mul nuw <4 x i64> %366, %367
  %369 = add <8 x i32> %356, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %370 = bitcast <8 x i32> %369 to <4 x i64>
  %371 = bitcast <8 x i32> %369 to <4 x i64>
  %372 = and <4 x i64> %371, splat (i64 4294967295)
  %373 = lshr <4 x i64> %370, splat (i64 32)
  %374 = mul nuw <4 x i64> %372, %373
  %375 = add <4 x i64> %368, %362
  %376 = add <4 x i64> %375, %374
  %377 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %376)
  %378 = xor i64 %377, %340
  %379 = zext i64 %378 to i128
  %380 = mul nuw i128 %379, 15485907386658061715
  %381 = lshr i128 %380, 64
  %382 = xor i128 %381, %380
  %383 = trunc i128 %382 to i64
  br label %448
384:
  %385 = phi i64 [ %66, %61 ], [ %58, %57 ]
  %386 = lshr i64 %385, 32
  %387 = xor i64 %386, %385
  %388 = mul i64 %387, -2960836687051489901
  %389 = lshr i64 %388, 32
  %390 = xor i64 %389, %388
  %391 = mul i64 %390, -2960836687051489901
  %392 = lshr i64 %391, 32
  %393 = xor i64 %392, %391
  %394 = add nsw i64 %6, -1
  %395 = icmp slt i64 %6, 2
  br i1 %395, label %396, label %416
396:
  %397 = phi i64 [ -7046029254386353131, %416 ], [ -7046029254386353131, %384 ], [ %446, %426 ]
  %398 = and i64 %6, 1
  %399 = icmp eq i64 %398, 0
  br i1 %399, label %406, label %400
400:
  %401 = shl i64 %394, 3
  %402 = add i64 %401, %5
  %403 = inttoptr i64 %402 to ptr
  %404 = load i64, ptr %403, align 8
  %405 = xor i64 %404, %397
  br label %406
406:
  %407 = phi i64 [ %405, %400 ], [ %397, %396 ]
  %408 = lshr i64 %407, 32
  %409 = xor i64 %408, %407
  %410 = mul i64 %409, -2960836687051489901
  %411 = lshr i64 %410, 32
  %412 = xor i64 %411, %410
  %413 = mul i64 %412, -2960836687051489901
  %414 = lshr i64 %413, 32
  %415 = xor i64 %414, %413
  br label %448
416:
  %417 = and i64 %394, -9223372036854775807
  %418 = icmp eq i64 %417, 1
  %419 = icmp ne i64 %6, 2
  %420 = zext i1 %419 to i64
  %421 = zext i1 %418 to i64
  %422 = add nuw nsw i64 %421, %420
  %423 = icmp eq i64 %422, 0
  br i1 %423, label %396, label %424
424:
  %425 = add i64 %5, 8
  br label %426
426:
  %427 = phi i64 [ -7046029254386353131, %424 ], [ %446, %426 ]
  %428 = phi i64 [ %422, %424 ], [ %430, %426 ]
  %429 = phi i64 [ 0, %424 ], [ %431, %426 ]
  %430 = add nsw i64 %428, -1
  %431 = add nuw nsw i64 %429, 2
  %432 = shl i64 %429, 3
  %433 = add i64 %432, %5
  %434 = inttoptr i64 %433 to ptr
  %435 = load i64, ptr %434, align 8
  %436 = xor i64 %435, -2960836687051489901
  %437 = add i64 %425, %432
  %438 = inttoptr i64 %437 to ptr
  %439 = load i64, ptr %438, align 8
  %440 = xor i64 %439, %427
  %441 = zext i64 %436 to i128
  %442 = zext i64 %440 to i128
  %443 = mul nuw i128 %442, %441
  %444 = lshr i128 %443, 64
  %445 = xor i128 %444, %443
  %446 = trunc i128 %445 to i64
  %447 = icmp samesign ugt i64 %428, 1
  br i1 %447, label %426, label %396
448:
  %449 = phi i64 [ %294, %339 ], [ %393, %406 ]
  %450 = phi i64 [ %383, %339 ], [ %415, %406 ]
  %451 = or i64 %449, 4294967296
  %452 = mul i64 %451, -2960836687051489901
  %453 = or i64 %450, 4294967296
  %454 = xor i64 %453, %452
  %455 = lshr i64 %454, 20
  %456 = add nsw i64 %3, -1
  %457 = and i64 %455, %456
  %458 = getelementptr i32, ptr %2, i64 %457
  %459 = load i32, ptr %458, align 4
  %460 = icmp eq i32 %459, 0
  br i1 %460, label %239, label %461
461:
  %462 = getelementptr i8, ptr %1, i64 88
  %463 = load i64, ptr %462, align 8
  %464 = shl nsw i64 %6, 4
  %465 = icmp sgt i64 %6, 3
  %466 = and i64 %6, 2
  %467 = icmp eq i64 %466, 0
  %468 = inttoptr i64 %4 to ptr
  %469 = and i64 %6, 1
  %470 = icmp eq i64 %469, 0
  %471 = tail call i64 @llvm.usub.sat.i64(i64 %6, i64 12)
  %472 = icmp sgt i64 %471, 0
  %473 = shl nsw i64 %471, 3
  %474 = add nsw i64 %473, %4
  %475 = sub nsw i64 %6, %471
  %476 = add nsw i64 %475, -4
  %477 = shl i64 %476, 2
  %478 = and i64 %477, -8
  %479 = shl i64 %476, 3
  %480 = inttoptr i64 %474 to ptr
  %481 = add i64 %478, %474
  %482 = inttoptr i64 %481 to ptr
  %483 = add i64 %479, %474
  %484 = inttoptr i64 %483 to ptr
  %485 = shl nsw i64 %6, 3
  %486 = inttoptr i64 %5 to ptr
  %487 = add nsw i64 %473, %5
  %488 = inttoptr i64 %487 to ptr
  %489 = add i64 %478, %487
  %490 = inttoptr i64 %489 to ptr
  %491 = add i64 %479, %487
  %492 = inttoptr i64 %491 to ptr
  br label %99
493:
  %494 = phi i64 [ %149, %148 ], [ %160, %151 ]
  %495 = icmp eq i64 %494, 0
  br i1 %495, label %161, label %241
496:
  %497 = phi i64 [ 0, %106 ], [ %137, %107 ]
  %498 = add nsw i64 %105, %473
  %499 = inttoptr i64 %498 to ptr
  %500 = load <4 x i64>, ptr %499, align 8
  %501 = add i64 %498, %478
  %502 = inttoptr i64 %501 to ptr
  %503 = load <4 x i64>, ptr %502, align 8
  %504 = add i64 %498, %479
  %505 = inttoptr i64 %504 to ptr
  %506 = load <4 x i64>, ptr %505, align 8
  %507 = load <4 x i64>, ptr %480, align 8
  %508 = load <4 x i64>, ptr %482, align 8
  %509 = load <4 x i64>, ptr %484, align 8
  %510 = icmp ne <4 x i64> %500, %507
  %511 = icmp ne <4 x i64> %503, %508
  %512 = or <4 x i1> %510, %511
  %513 = icmp ne <4 x i64> %506, %509
  %514 = or <4 x i1> %512, %513
  %515 = bitcast <4 x i1> %514 to i4
  %516 = icmp ne i4 %515, 0
  %517 = zext i1 %516 to i64
  %518 = or i64 %497, %517
  %519 = icmp eq i64 %518, 0
  br i1 %519, label %520, label %241
520:
  %521 = add nsw i64 %105, %485
  br i1 %472, label %163, label %196
522:
  %523 = phi i64 [ %218, %196 ], [ %238, %229 ], [ %227, %226 ]
  %524 = icmp eq i64 %523, 0
  br i1 %524, label %239, label %241
}
define i64 @rehash(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5, ptr readonly %6, i64 %7) nounwind {
  %9 = alloca i64, align 8
  %10 = getelementptr i8, ptr %2, i64 72
  %11 = load i64, ptr %10, align 8
  %12 = load i64, ptr %0, align 8
  %13 = sub nsw i64 %11, %12
  %14 = getelementptr i8, ptr %6, i64 8
  %15 = load i64, ptr %14, align 8
  %16 = icmp slt i64 %15, 1
  br i1 %16, label %38, label %17
17:
  %18 = getelementptr i8, ptr %2, i64 88
  %19 = shl nsw i64 %13, 4
  %20 = shl nsw i64 %13, 3
  br label %23
21:
  %22 = load i64, ptr %14, align 8
  br label %38
23:
  %24 = phi i64 [ 0, %17 ], [ %25, %23 ]
  %25 = add nuw nsw i64 %24, 1
  %26 = load i64, ptr %18, align 8
  %27 = mul nsw i64 %19, %24
  %28 = add nsw i64 %26, %27
  %29 = add nsw i64 %28, %20
  store i64 0, ptr %9, align 8
  call fastcc void @find_slot_0(ptr %9, ptr nonnull readonly %2, ptr %4, i64 %5, i64 %28, i64 %29, i64 %13)
  %30 = load i64, ptr %9, align 8
  %31 = icmp slt i64 %30, 0
  %32 = select i1 %31, i64 %5, i64 0
  %33 = getelementptr i32, ptr %4, i64 %30
  %34 = getelementptr i32, ptr %33, i64 %32
  %35 = trunc i64 %24 to i32
  %36 = add i32 %35, 1
  store i32 %36, ptr %34, align 4
  %37 = icmp eq i64 %25, %15
  br i1 %37, label %21, label %23
38:
  %39 = phi i64 [ %22, %21 ], [ %15, %8 ]
  ret i64 %39
}
define i64 @check_steps(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7) nounwind {
  %9 = alloca i64, align 8
  %10 = load i64, ptr %0, align 8
  %11 = getelementptr i8, ptr %2, i64 72
  %12 = load i64, ptr %11, align 8
  %13 = sub nsw i64 %12, %10
  %14 = load i64, ptr %6, align 8
  %15 = getelementptr i8, ptr %6, i64 24
  %16 = load i64, ptr %15, align 8
  %17 = sub i64 %16, %14
  %18 = icmp slt i64 %17, 1
  br i1 %18, label %501, label %19
19:
  %20 = getelementptr i8, ptr %0, i64 392
  %21 = getelementptr i8, ptr %0, i64 64
  %22 = shl nsw i64 %10, 3
  %23 = getelementptr i8, ptr %2, i64 8
  %24 = getelementptr i8, ptr %2, i64 16
  %25 = getelementptr i8, ptr %2, i64 96
  %26 = getelementptr i8, ptr %2, i64 104
  %27 = icmp slt i64 %10, 1
  %28 = getelementptr i8, ptr %2, i64 80
  %29 = getelementptr i8, ptr %2, i64 64
  %30 = getelementptr i8, ptr %2, i64 56
  %31 = getelementptr i8, ptr %2, i64 48
  %32 = icmp sgt i64 %13, 3
  %33 = and i64 %13, 2
  %34 = icmp eq i64 %33, 0
  %35 = and i64 %13, 1
  %36 = icmp eq i64 %35, 0
  %37 = tail call i64 @llvm.usub.sat.i64(i64 %13, i64 12)
  %38 = icmp sgt i64 %37, 0
  %39 = shl nsw i64 %37, 3
  %40 = sub nsw i64 %13, %37
  %41 = add nsw i64 %40, -4
  %42 = shl i64 %41, 2
  %43 = and i64 %42, -8
  %44 = shl i64 %41, 3
  %45 = getelementptr i8, ptr %6, i64 8
  %46 = getelementptr i8, ptr %2, i64 24
  %47 = getelementptr i8, ptr %2, i64 32
  %48 = getelementptr i8, ptr %2, i64 40
  %49 = shl nsw i64 %13, 3
  %50 = getelementptr i8, ptr %2, i64 88
  %51 = shl nsw i64 %13, 4
  %52 = icmp slt i64 %13, 4
  br label %330
53:
  %54 = icmp sgt i64 %332, 1
  br i1 %54, label %330, label %501
55:
  %56 = phi i64 [ %199, %192 ], [ %69, %59 ]
  %57 = phi i64 [ 3, %192 ], [ 2, %59 ]
  %58 = getelementptr i8, ptr %6, i64 16
  store i64 %56, ptr %58, align 8
  br label %501
59:
  %60 = load i64, ptr %21, align 8
  %61 = mul nsw i64 %331, %22
  %62 = add nsw i64 %60, %61
  %63 = load i64, ptr %2, align 8
  %64 = load i64, ptr %23, align 8
  %65 = load i64, ptr %24, align 8
  %66 = load i64, ptr %25, align 8
  %67 = load i64, ptr %26, align 8
  %68 = inttoptr i64 %63 to ptr
  %69 = tail call i64 %68(i64 %62, i64 %64, i64 %65, i64 %66, i64 %67)
  %70 = load i64, ptr %24, align 8
  %71 = icmp sgt i64 %69, %70
  br i1 %71, label %55, label %72
72:
  %73 = icmp slt i64 %69, 1
  br i1 %73, label %53, label %339
74:
  %75 = icmp eq i64 %364, 0
  br i1 %75, label %327, label %76
76:
  %77 = icmp eq i64 %340, 0
  %78 = load i64, ptr %0, align 8
  br i1 %77, label %79, label %127
79:
  %80 = load i64, ptr %29, align 8
  %81 = load i64, ptr %30, align 8
  %82 = icmp slt i64 %78, 4
  br i1 %82, label %94, label %83
83:
  %84 = phi i64 [ %92, %83 ], [ 4, %79 ]
  %85 = phi i64 [ %84, %83 ], [ 0, %79 ]
  %86 = shl nsw i64 %85, 3
  %87 = add nsw i64 %86, %62
  %88 = add nsw i64 %86, %81
  %89 = inttoptr i64 %87 to ptr
  %90 = load <4 x i64>, ptr %89, align 8
  %91 = inttoptr i64 %88 to ptr
  store <4 x i64> %90, ptr %91, align 8
  %92 = add nuw nsw i64 %84, 4
  %93 = icmp sgt i64 %92, %78
  br i1 %93, label %94, label %83
94:
  %95 = phi i64 [ 0, %79 ], [ %84, %83 ]
  %96 = and i64 %78, 2
  %97 = icmp eq i64 %96, 0
  br i1 %97, label %106, label %98
98:
  %99 = shl nsw i64 %95, 3
  %100 = add nsw i64 %99, %62
  %101 = add nsw i64 %99, %81
  %102 = inttoptr i64 %100 to ptr
  %103 = load <2 x i64>, ptr %102, align 8
  %104 = inttoptr i64 %101 to ptr
  store <2 x i64> %103, ptr %104, align 8
  %105 = or disjoint i64 %95, 2
  br label %106
106:
  %107 = phi i64 [ %105, %98 ], [ %95, %94 ]
  %108 = and i64 %78, 1
  %109 = icmp eq i64 %108, 0
  br i1 %109, label %117, label %110
110:
  %111 = shl i64 %107, 3
  %112 = add i64 %111, %62
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = add i64 %111, %81
  %116 = inttoptr i64 %115 to ptr
  store i64 %114, ptr %116, align 8
  br label %117
117:
  %118 = load i64, ptr %31, align 8
  %119 = load i64, ptr %30, align 8
  %120 = load i64, ptr %25, align 8
  %121 = load i64, ptr %26, align 8
  %122 = inttoptr i64 %118 to ptr
  %123 = tail call i64 %122(i64 %119, i64 %80, i64 1, i64 %120, i64 %121)
  %124 = load i64, ptr %0, align 8
  %125 = shl nsw i64 %124, 3
  %126 = add nsw i64 %125, %80
  br label %127
127:
  %128 = phi i64 [ %124, %117 ], [ %78, %76 ]
  %129 = phi i64 [ %126, %117 ], [ %340, %76 ]
  %130 = load i64, ptr %29, align 8
  %131 = load i64, ptr %11, align 8
  %132 = load i64, ptr %30, align 8
  %133 = icmp slt i64 %128, 4
  br i1 %133, label %145, label %134
134:
  %135 = phi i64 [ %143, %134 ], [ 4, %127 ]
  %136 = phi i64 [ %135, %134 ], [ 0, %127 ]
  %137 = shl nsw i64 %136, 3
  %138 = add nsw i64 %137, %345
  %139 = add nsw i64 %137, %132
  %140 = inttoptr i64 %138 to ptr
  %141 = load <4 x i64>, ptr %140, align 8
  %142 = inttoptr i64 %139 to ptr
  store <4 x i64> %141, ptr %142, align 8
  %143 = add nuw nsw i64 %135, 4
  %144 = icmp sgt i64 %143, %128
  br i1 %144, label %145, label %134
145:
  %146 = phi i64 [ 0, %127 ], [ %135, %134 ]
  %147 = and i64 %128, 2
  %148 = icmp eq i64 %147, 0
  br i1 %148, label %157, label %149
149:
  %150 = shl nsw i64 %146, 3
  %151 = add nsw i64 %150, %345
  %152 = add nsw i64 %150, %132
  %153 = inttoptr i64 %151 to ptr
  %154 = load <2 x i64>, ptr %153, align 8
  %155 = inttoptr i64 %152 to ptr
  store <2 x i64> %154, ptr %155, align 8
  %156 = or disjoint i64 %146, 2
  br label %157
157:
  %158 = phi i64 [ %156, %149 ], [ %146, %145 ]
  %159 = and i64 %128, 1
  %160 = icmp eq i64 %159, 0
  br i1 %160, label %168, label %161
161:
  %162 = shl i64 %158, 3
  %163 = add i64 %162, %345
  %164 = inttoptr i64 %163 to ptr
  %165 = load i64, ptr %164, align 8
  %166 = add i64 %162, %132
  %167 = inttoptr i64 %166 to ptr
  store i64 %165, ptr %167, align 8
  br label %168
168:
  %169 = shl nsw i64 %131, 4
  %170 = add nsw i64 %169, %130
  %171 = load i64, ptr %31, align 8
  %172 = load i64, ptr %30, align 8
  %173 = load i64, ptr %25, align 8
  %174 = load i64, ptr %26, align 8
  %175 = inttoptr i64 %171 to ptr
  %176 = tail call i64 %175(i64 %172, i64 %170, i64 1, i64 %173, i64 %174)
  %177 = load i64, ptr %0, align 8
  %178 = shl nsw i64 %177, 3
  %179 = add nsw i64 %178, %170
  br i1 %32, label %366, label %429
180:
  store i64 0, ptr %9, align 8
  call fastcc void @find_slot_0(ptr %9, ptr nonnull readonly %2, ptr %4, i64 %5, i64 %129, i64 %179, i64 %13)
  %181 = load i64, ptr %9, align 8
  %182 = icmp slt i64 %181, 0
  %183 = select i1 %182, i64 %5, i64 0
  %184 = getelementptr i32, ptr %4, i64 %181
  %185 = getelementptr i32, ptr %184, i64 %183
  %186 = load i32, ptr %185, align 4
  %187 = icmp eq i32 %186, 0
  br i1 %187, label %188, label %327
188:
  %189 = load i64, ptr %45, align 8
  %190 = shl nsw i64 %189, 1
  %191 = icmp slt i64 %190, %5
  br i1 %191, label %192, label %501
192:
  %193 = load i64, ptr %46, align 8
  %194 = load i64, ptr %47, align 8
  %195 = load i64, ptr %48, align 8
  %196 = load i64, ptr %25, align 8
  %197 = load i64, ptr %26, align 8
  %198 = inttoptr i64 %193 to ptr
  %199 = tail call i64 %198(i64 %129, i64 %194, i64 %195, i64 %196, i64 %197)
  %200 = load i64, ptr %48, align 8
  %201 = icmp sgt i64 %199, %200
  br i1 %201, label %55, label %202
202:
  %203 = icmp slt i64 %199, 1
  br i1 %203, label %501, label %204
204:
  %205 = load i64, ptr %47, align 8
  %206 = inttoptr i64 %179 to ptr
  %207 = add nsw i64 %179, %39
  %208 = inttoptr i64 %207 to ptr
  %209 = add i64 %207, %43
  %210 = inttoptr i64 %209 to ptr
  %211 = add i64 %207, %44
  %212 = inttoptr i64 %211 to ptr
  br label %454
213:
  br i1 %38, label %214, label %247
214:
  %215 = phi i64 [ %244, %214 ], [ 0, %213 ]
  %216 = phi i64 [ %245, %214 ], [ 0, %213 ]
  %217 = shl nsw i64 %216, 3
  %218 = add nsw i64 %217, %459
  %219 = add nsw i64 %217, %179
  %220 = inttoptr i64 %218 to ptr
  %221 = load <4 x i64>, ptr %220, align 8
  %222 = add i64 %218, 32
  %223 = inttoptr i64 %222 to ptr
  %224 = load <4 x i64>, ptr %223, align 8
  %225 = add i64 %218, 64
  %226 = inttoptr i64 %225 to ptr
  %227 = load <4 x i64>, ptr %226, align 8
  %228 = inttoptr i64 %219 to ptr
  %229 = load <4 x i64>, ptr %228, align 8
  %230 = add i64 %219, 32
  %231 = inttoptr i64 %230 to ptr
  %232 = load <4 x i64>, ptr %231, align 8
  %233 = add i64 %219, 64
  %234 = inttoptr i64 %233 to ptr
  %235 = load <4 x i64>, ptr %234, align 8
  %236 = icmp ne <4 x i64> %221, %229
  %237 = icmp ne <4 x i64> %224, %232
  %238 = or <4 x i1> %236, %237
  %239 = icmp ne <4 x i64> %227, %235
  %240 = or <4 x i1> %238, %239
  %241 = bitcast <4 x i1> %240 to i4
  %242 = icmp ne i4 %241, 0
  %243 = zext i1 %242 to i64
  %244 = or i64 %215, %243
  %245 = add nuw nsw i64 %216, 12
  %246 = icmp slt i64 %245, %37
  br i1 %246, label %214, label %247
247:
  %248 = phi i64 [ 0, %213 ], [ %244, %214 ]
  %249 = add nsw i64 %459, %39
  %250 = inttoptr i64 %249 to ptr
  %251 = load <4 x i64>, ptr %250, align 8
  %252 = add i64 %249, %43
  %253 = inttoptr i64 %252 to ptr
  %254 = load <4 x i64>, ptr %253, align 8
  %255 = add i64 %249, %44
  %256 = inttoptr i64 %255 to ptr
  %257 = load <4 x i64>, ptr %256, align 8
  %258 = load <4 x i64>, ptr %208, align 8
  %259 = load <4 x i64>, ptr %210, align 8
  %260 = load <4 x i64>, ptr %212, align 8
  %261 = icmp ne <4 x i64> %251, %258
  %262 = icmp ne <4 x i64> %254, %259
  %263 = or <4 x i1> %261, %262
  %264 = icmp ne <4 x i64> %257, %260
  %265 = or <4 x i1> %263, %264
  %266 = bitcast <4 x i1> %265 to i4
  %267 = icmp ne i4 %266, 0
  %268 = zext i1 %267 to i64
  %269 = or i64 %248, %268
  br label %460
270:
  br i1 %34, label %278, label %271
271:
  %272 = inttoptr i64 %459 to ptr
  %273 = load <2 x i64>, ptr %272, align 8
  %274 = load <2 x i64>, ptr %206, align 8
  %275 = icmp ne <2 x i64> %273, %274
  %276 = bitcast <2 x i1> %275 to i2
  %277 = zext i2 %276 to i64
  br label %278
278:
  %279 = phi i64 [ 16, %271 ], [ 0, %270 ]
  %280 = phi i64 [ %277, %271 ], [ 0, %270 ]
  br i1 %36, label %460, label %281
281:
  %282 = add i64 %279, %459
  %283 = inttoptr i64 %282 to ptr
  %284 = load i64, ptr %283, align 8
  %285 = add i64 %279, %179
  %286 = inttoptr i64 %285 to ptr
  %287 = load i64, ptr %286, align 8
  %288 = icmp ne i64 %284, %287
  %289 = zext i1 %288 to i64
  %290 = or i64 %280, %289
  br label %460
291:
  br i1 %463, label %292, label %501
292:
  %293 = load i64, ptr %50, align 8
  %294 = load i64, ptr %45, align 8
  %295 = mul nsw i64 %51, %294
  %296 = add nsw i64 %295, %293
  br i1 %52, label %308, label %297
297:
  %298 = phi i64 [ %306, %297 ], [ 4, %292 ]
  %299 = phi i64 [ %298, %297 ], [ 0, %292 ]
  %300 = shl nsw i64 %299, 3
  %301 = add nsw i64 %300, %129
  %302 = add nsw i64 %300, %296
  %303 = inttoptr i64 %301 to ptr
  %304 = load <4 x i64>, ptr %303, align 8
  %305 = inttoptr i64 %302 to ptr
  store <4 x i64> %304, ptr %305, align 8
  %306 = add nuw nsw i64 %298, 4
  %307 = icmp sgt i64 %306, %13
  br i1 %307, label %308, label %297
308:
  %309 = phi i64 [ 0, %292 ], [ %298, %297 ]
  br i1 %34, label %318, label %310
310:
  %311 = shl nsw i64 %309, 3
  %312 = add nsw i64 %311, %129
  %313 = add nsw i64 %311, %296
  %314 = inttoptr i64 %312 to ptr
  %315 = load <2 x i64>, ptr %314, align 8
  %316 = inttoptr i64 %313 to ptr
  store <2 x i64> %315, ptr %316, align 8
  %317 = or disjoint i64 %309, 2
  br label %318
318:
  %319 = phi i64 [ %317, %310 ], [ %309, %308 ]
  br i1 %36, label %465, label %320
320:
  %321 = shl i64 %319, 3
  %322 = add i64 %321, %129
  %323 = inttoptr i64 %322 to ptr
  %324 = load i64, ptr %323, align 8
  %325 = add i64 %321, %296
  %326 = inttoptr i64 %325 to ptr
  store i64 %324, ptr %326, align 8
  br label %465
327:
  %328 = phi i64 [ %340, %74 ], [ %129, %451 ], [ %129, %497 ], [ %129, %180 ], [ %340, %339 ]
  %329 = icmp eq i64 %69, %342
  br i1 %329, label %53, label %339
330:
  %331 = phi i64 [ %14, %19 ], [ %334, %53 ]
  %332 = phi i64 [ %17, %19 ], [ %333, %53 ]
  %333 = add nsw i64 %332, -1
  %334 = add i64 %331, 1
  store i64 %331, ptr %6, align 8
  %335 = load i64, ptr %20, align 8
  %336 = inttoptr i64 %335 to ptr
  %337 = load i64, ptr %336, align 8
  %338 = icmp eq i64 %337, 0
  br i1 %338, label %59, label %501
339:
  %340 = phi i64 [ %328, %327 ], [ 0, %72 ]
  %341 = phi i64 [ %342, %327 ], [ 0, %72 ]
  %342 = add nuw nsw i64 %341, 1
  %343 = load i64, ptr %23, align 8
  %344 = mul nsw i64 %341, %22
  %345 = add nsw i64 %343, %344
  br i1 %27, label %327, label %346
346:
  %347 = load i64, ptr %28, align 8
  br label %348
348:
  %349 = phi i64 [ 0, %346 ], [ %364, %348 ]
  %350 = phi i64 [ 0, %346 ], [ %351, %348 ]
  %351 = add nuw nsw i64 %350, 1
  %352 = shl i64 %350, 3
  %353 = add i64 %352, %62
  %354 = inttoptr i64 %353 to ptr
  %355 = load i64, ptr %354, align 8
  %356 = add i64 %352, %345
  %357 = inttoptr i64 %356 to ptr
  %358 = load i64, ptr %357, align 8
  %359 = xor i64 %358, %355
  %360 = add i64 %352, %347
  %361 = inttoptr i64 %360 to ptr
  %362 = load i64, ptr %361, align 8
  %363 = and i64 %362, %359
  %364 = or i64 %363, %349
  %365 = icmp eq i64 %10, %351
  br i1 %365, label %74, label %348
366:
  br i1 %38, label %367, label %400
367:
  %368 = phi i64 [ %397, %367 ], [ 0, %366 ]
  %369 = phi i64 [ %398, %367 ], [ 0, %366 ]
  %370 = shl nsw i64 %369, 3
  %371 = add nsw i64 %370, %129
  %372 = add nsw i64 %370, %179
  %373 = inttoptr i64 %371 to ptr
  %374 = load <4 x i64>, ptr %373, align 8
  %375 = add i64 %371, 32
  %376 = inttoptr i64 %375 to ptr
  %377 = load <4 x i64>, ptr %376, align 8
  %378 = add i64 %371, 64
  %379 = inttoptr i64 %378 to ptr
  %380 = load <4 x i64>, ptr %379, align 8
  %381 = inttoptr i64 %372 to ptr
  %382 = load <4 x i64>, ptr %381, align 8
  %383 = add i64 %372, 32
  %384 = inttoptr i64 %383 to ptr
  %385 = load <4 x i64>, ptr %384, align 8
  %386 = add i64 %372, 64
  %387 = inttoptr i64 %386 to ptr
  %388 = load <4 x i64>, ptr %387, align 8
  %389 = icmp ne <4 x i64> %374, %382
  %390 = icmp ne <4 x i64> %377, %385
  %391 = or <4 x i1> %389, %390
  %392 = icmp ne <4 x i64> %380, %388
  %393 = or <4 x i1> %391, %392
  %394 = bitcast <4 x i1> %393 to i4
  %395 = icmp ne i4 %394, 0
  %396 = zext i1 %395 to i64
  %397 = or i64 %368, %396
  %398 = add nuw nsw i64 %369, 12
  %399 = icmp slt i64 %398, %37
  br i1 %399, label %367, label %400
400:
  %401 = phi i64 [ 0, %366 ], [ %397, %367 ]
  %402 = add nsw i64 %129, %39
  %403 = add nsw i64 %179, %39
  %404 = inttoptr i64 %402 to ptr
  %405 = load <4 x i64>, ptr %404, align 8
  %406 = add i64 %402, %43
  %407 = inttoptr i64 %406 to ptr
  %408 = load <4 x i64>, ptr %407, align 8
  %409 = add i64 %402, %44
  %410 = inttoptr i64 %409 to ptr
  %411 = load <4 x i64>, ptr %410, align 8
  %412 = inttoptr i64 %403 to ptr
  %413 = load <4 x i64>, ptr %412, align 8
  %414 = add i64 %403, %43
  %415 = inttoptr i64 %414 to ptr
  %416 = load <4 x i64>, ptr %415, align 8
  %417 = add i64 %403, %44
  %418 = inttoptr i64 %417 to ptr
  %419 = load <4 x i64>, ptr %418, align 8
  %420 = icmp ne <4 x i64> %405, %413
  %421 = icmp ne <4 x i64> %408, %416
  %422 = or <4 x i1> %420, %421
  %423 = icmp ne <4 x i64> %411, %419
  %424 = or <4 x i1> %422, %423
  %425 = bitcast <4 x i1> %424 to i4
  %426 = icmp ne i4 %425, 0
  %427 = zext i1 %426 to i64
  %428 = or i64 %401, %427
  br label %451
429:
  br i1 %34, label %438, label %430
430:
  %431 = inttoptr i64 %129 to ptr
  %432 = load <2 x i64>, ptr %431, align 8
  %433 = inttoptr i64 %179 to ptr
  %434 = load <2 x i64>, ptr %433, align 8
  %435 = icmp ne <2 x i64> %432, %434
  %436 = bitcast <2 x i1> %435 to i2
  %437 = zext i2 %436 to i64
  br label %438
438:
  %439 = phi i64 [ 16, %430 ], [ 0, %429 ]
  %440 = phi i64 [ %437, %430 ], [ 0, %429 ]
  br i1 %36, label %451, label %441
441:
  %442 = add i64 %439, %129
  %443 = inttoptr i64 %442 to ptr
  %444 = load i64, ptr %443, align 8
  %445 = add i64 %439, %179
  %446 = inttoptr i64 %445 to ptr
  %447 = load i64, ptr %446, align 8
  %448 = icmp ne i64 %444, %447
  %449 = zext i1 %448 to i64
  %450 = or i64 %440, %449
  br label %451
451:
  %452 = phi i64 [ %428, %400 ], [ %450, %441 ], [ %440, %438 ]
  %453 = icmp eq i64 %452, 0
  br i1 %453, label %327, label %180
454:
  %455 = phi i1 [ false, %204 ], [ %463, %460 ]
  %456 = phi i64 [ 0, %204 ], [ %457, %460 ]
  %457 = add nuw nsw i64 %456, 1
  %458 = mul nsw i64 %456, %49
  %459 = add nsw i64 %458, %205
  br i1 %32, label %213, label %270
460:
  %461 = phi i64 [ %269, %247 ], [ %290, %281 ], [ %280, %278 ]
  %462 = icmp eq i64 %461, 0
  %463 = or i1 %455, %462
  %464 = icmp eq i64 %457, %199
  br i1 %464, label %291, label %454
465:
  %466 = add nsw i64 %296, %49
  br i1 %52, label %478, label %467
467:
  %468 = phi i64 [ %476, %467 ], [ 4, %465 ]
  %469 = phi i64 [ %468, %467 ], [ 0, %465 ]
  %470 = shl nsw i64 %469, 3
  %471 = add nsw i64 %470, %179
  %472 = add nsw i64 %470, %466
  %473 = inttoptr i64 %471 to ptr
  %474 = load <4 x i64>, ptr %473, align 8
  %475 = inttoptr i64 %472 to ptr
  store <4 x i64> %474, ptr %475, align 8
  %476 = add nuw nsw i64 %468, 4
  %477 = icmp sgt i64 %476, %13
  br i1 %477, label %478, label %467
478:
  %479 = phi i64 [ 0, %465 ], [ %468, %467 ]
  br i1 %34, label %488, label %480
480:
  %481 = shl nsw i64 %479, 3
  %482 = add nsw i64 %481, %179
  %483 = add nsw i64 %481, %466
  %484 = inttoptr i64 %482 to ptr
  %485 = load <2 x i64>, ptr %484, align 8
  %486 = inttoptr i64 %483 to ptr
  store <2 x i64> %485, ptr %486, align 8
  %487 = or disjoint i64 %479, 2
  br label %488
488:
  %489 = phi i64 [ %487, %480 ], [ %479, %478 ]
  br i1 %36, label %497, label %490
490:
  %491 = shl i64 %489, 3
  %492 = add i64 %491, %179
  %493 = inttoptr i64 %492 to ptr
  %494 = load i64, ptr %493, align 8
  %495 = add i64 %491, %466
  %496 = inttoptr i64 %495 to ptr
  store i64 %494, ptr %496, align 8
  br label %497
497:
  %498 = load i64, ptr %45, align 8
  %499 = add nsw i64 %498, 1
  store i64 %499, ptr %45, align 8
  %500 = trunc i64 %499 to i32
  store i32 %500, ptr %185, align 4
  br label %327
501:
  %502 = phi i64 [ 0, %8 ], [ %57, %55 ], [ 5, %291 ], [ 5, %202 ], [ 4, %188 ], [ 1, %330 ], [ 0, %53 ]
  ret i64 %502
}
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
